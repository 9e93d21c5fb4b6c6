// Checks `membership`: a member leaves only if it was asked to, by `leave` or `remove`. A request is used up when the
// member has lost its vote, has started again, and has got a vote anew.
#pragma once

#include <vector>

#include "core/trace/record.hpp"
#include "sim/check/findings.hpp"

namespace sim {

class MembershipChecker {
 public:
  // REQUIRES: both outlive it.
  MembershipChecker(const Scenario& scenario, Findings& findings);

  // Faults, restarts, and `leave`.
  void on(const core::Record& record);
  // The first delivery of an entry that changes the voters.
  void on_voters(const core::Record& delivery);

 private:
  struct Requests {
    core::Instant removal_until{-1};  // the others ask for its removal until then
    core::Instant restarted{};        // for the last time without a vote
    core::Instant rejoins{};          // the last such restart after which it was a learner
    core::Instant used_up{};          // requests before this time
    bool votes = false;
  };

  [[nodiscard]] bool was_asked(core::Member member, core::Instant now) const;

  const Scenario& scenario_;
  Findings& findings_;
  std::vector<Requests> members_;
};

}  // namespace sim
