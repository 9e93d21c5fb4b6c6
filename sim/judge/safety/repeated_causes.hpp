// A cause that the group rejects as a repetition stands for its first copy. For `causal`, this checks that the entry
// names a copy of the same request, and that no effect is rejected because of it. It also tells which causes an event
// may then be delivered with.
#pragma once

#include <map>
#include <vector>

#include "sim/judge/facts/history.hpp"
#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// REQUIRES: all that is given outlives it.
class RepeatedCauses {
 public:
  RepeatedCauses(const History& history, Findings& findings, const Names& names)
      : history_{history}, findings_{findings}, names_{names} {}

  void on_submit(const core::Event& submitted, EventIndex event);
  void on_rejection(const core::Record& entry, EventIndex rejected);  // at its first delivery
  // These are the causes that it was submitted with, but for first copies in the place of repetitions.
  [[nodiscard]] bool explains(EventIndex event, const std::vector<core::EventId>& causes) const;

 private:
  struct Repetition {
    core::EventId first_copy;
    core::Epoch epoch = 0;  // in which it was rejected
  };

  [[nodiscard]] std::uint64_t request_at(EventIndex event) const;

  const History& history_;
  Findings& findings_;
  const Names& names_;
  std::vector<std::uint64_t> requests_;                      // by event: a hash of its client and number; 0: none
  std::map<EventIndex, std::vector<core::EventId>> causes_;  // of events that depend on a numbered one
  std::map<core::EventId, Repetition> repetitions_;
};

}  // namespace sim
