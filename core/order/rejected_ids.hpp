// The ids of rejected events, as ranges, in bounded memory. When an origin has too many, its two oldest ranges become
// one: the events between them then count as rejected, so a new event cannot depend on them.
#pragma once

#include <deque>
#include <map>

#include "core/base/codec.hpp"

namespace core {

class RejectedIds {
 public:
  // Of one origin. More than an outbox holds, so a node always learns the truth about its pending events.
  static constexpr std::size_t kMostRanges = 10'001;

  // An origin's events are decided in ascending order; any other id is ignored.
  void insert(EventId id) { append(id.origin, {id.number, id.number}); }
  [[nodiscard]] bool contains(EventId id) const;

  void encode(Writer& out) const;
  void decode(Reader& in);
  static void fields(auto& m, auto&& visit) { visit("ranges", m.ranges_); }

 private:
  using Range = std::pair<std::uint64_t, std::uint64_t>;  // first and last

  void append(std::uint64_t origin, Range range);

  std::map<std::uint64_t, std::deque<Range>> ranges_;  // by origin
};

}  // namespace core
