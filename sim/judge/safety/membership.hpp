// Checks `membership`: a member leaves only if it was asked to, by `leave` or `remove`. A request is used up when the
// member has lost its vote, has started again, and has got a vote anew. It stops only when its vote is gone and its
// events are decided.
#pragma once

#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/facts/history.hpp"
#include "sim/judge/verdict/findings.hpp"

namespace sim {

class MembershipChecker {
 public:
  // REQUIRES: all outlive it.
  MembershipChecker(const Scenario& scenario, const History& history, Findings& findings);

  // Faults, crashes, restarts, and `leave`.
  void on(const core::Record& record);
  // The first delivery of an entry that changes the voters.
  void on_voters(const core::Record& delivery);

 private:
  struct Requests {
    core::Instant removed{-1};  // when its removal was last asked for
    core::Instant restarted{};  // for the last time without a vote
    core::Instant rejoins{};    // the last such restart after which it was a learner
    core::Instant used_up{};    // requests before this time
    bool votes = false;
    bool keeps_vote = false;  // it has had one ever since its start
  };

  void on_left(const core::Record& record);
  [[nodiscard]] bool was_asked(core::Member member, core::Instant now) const;

  const Scenario& scenario_;
  const History& history_;
  Findings& findings_;
  std::vector<Requests> members_;
};

}  // namespace sim
