// What the applications of a node have replied to events, from its records: to the last event, and to recent ones that
// their clients have numbered, and so may submit again here. Snapshots have no results.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "core/trace/record.hpp"

namespace net {

class EventResults {
 public:
  static constexpr std::size_t kMostResults = 10'000, kMostBytes = 16 << 20;

  void on(const core::Record& record);
  // False: this node has not applied that event since its start, or has dropped its result.
  [[nodiscard]] bool knows(core::Seq seq) const { return seq >= known_from_; }
  // Nothing: it has none, or it is not known.
  [[nodiscard]] std::optional<std::string> of(core::Seq seq) const;

  struct Result {
    core::Seq seq = 0;
    std::string head{};
    std::shared_ptr<const std::string> rest{};

    [[nodiscard]] std::size_t bytes() const { return head.size() + (rest == nullptr ? 0 : rest->size()); }
    [[nodiscard]] std::string text() const { return rest == nullptr ? head : head + *rest; }
  };
  // The same without a copy of a shared value; null in place of nothing.
  [[nodiscard]] const Result* find(core::Seq seq) const;

 private:
  std::optional<Result> last_;
  std::deque<Result> numbered_;  // ascending
  std::size_t bytes_ = 0;        // of these
  core::Seq delivered_ = 0, known_from_ = 0;
  bool is_numbered_ = false;  // the event that was delivered last
};

}  // namespace net
