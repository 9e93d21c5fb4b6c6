// Members, events and times as text for people.
#pragma once

#include <map>
#include <string>

#include "core/group/config.hpp"
#include "sim/base/text/words.hpp"
#include "sim/judge/verdict/bit_set.hpp"

namespace sim {

// REQUIRES: the configuration outlives it. Members outside the group are written as numbers.
class Names {
 public:
  explicit Names(const core::Config& group) : group_{&group} {}

  [[nodiscard]] std::string of(core::Member member) const;    // "n1"; kNobody: "nobody"
  [[nodiscard]] std::string of(core::EventId id) const;       // "n1:5", "n1~2:5" after amnesia, "@3:1" of the group
  [[nodiscard]] std::string of(const BitSet& members) const;  // "n1, n2 and n3"; many: "n1, n2, n3 and 47 more"

  void call(core::EventId id, const std::string& name) { called_.try_emplace(id, name); }  // from now on

 private:
  const core::Config* group_;
  std::map<core::EventId, std::string> called_;
};

// An event that is known only from a server's output. No leader has epoch 0. Its `type` is its text, in quotes.
constexpr core::EventId observed_event(std::uint64_t number) {
  return core::EventId::made_in(0, number);
}
constexpr bool is_observed(core::EventId id) {
  return id.origin == observed_event(0).origin;
}

// "12.345 s": seconds, cut off after the milliseconds.
std::string in_seconds(core::Duration span);
inline std::string in_seconds(core::Instant at) {
  return in_seconds(at - core::Instant{});
}

}  // namespace sim
