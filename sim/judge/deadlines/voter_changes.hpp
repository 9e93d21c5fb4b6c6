// The deadline of `membership`: in a connected majority, a learner gets its vote, and a member that leaves or is
// removed loses it, if the others can do without. Each change is a disturbance, so none may be open when a settled
// period ends.
#pragma once

#include "sim/judge/deadlines/liveness.hpp"

namespace sim {

// REQUIRES: everything given outlives it.
class VoterChanges {
 public:
  VoterChanges(const GroupFacts& sources, const Fitness& fitness, const LivenessChecker& liveness, Findings& findings)
      : sources_{sources}, fitness_{fitness}, liveness_{liveness}, findings_{findings} {}

  void begin_period(const core::Record& disturbance);
  void end_period(core::Instant at);
  [[nodiscard]] bool any_open() const;  // in a connected majority

 private:
  // Null, or what the member waits for.
  [[nodiscard]] const char* open_change(Member member, const Component& component) const;
  [[nodiscard]] std::optional<Exemption> exemption(Member member, const Component& component, core::Instant at) const;

  const GroupFacts& sources_;
  const Fitness& fitness_;
  const LivenessChecker& liveness_;
  Findings& findings_;
  BitSet removed_;  // by the last disturbance: a request for that expires, so further faults may outlast it
  core::Instant removed_at_;
};

}  // namespace sim
