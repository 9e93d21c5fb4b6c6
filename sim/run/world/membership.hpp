// Makes nodes join and leave the group at the times that the scenario gives.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/run/record/timeline.hpp"
#include "sim/run/world/decision_log.hpp"
#include "sim/run/world/machines.hpp"

namespace sim {

class MembershipDriver {
 public:
  // `decisions`: where to log the members that joined or left; null: nowhere. REQUIRES: all but the seed outlive the
  // driver.
  MembershipDriver(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, Machines& machines,
                   DecisionLog* decisions)
      : scenario_{scenario}, seed_{seed}, timeline_{timeline}, machines_{machines}, decisions_{decisions} {}

  void schedule();
  // Due::Kind::membership. A node that is up does not join, and one that is not up does not leave.
  void on_due(const Due& due);

 private:
  void log(const MembershipChange& item, Members members);

  const Scenario& scenario_;
  std::uint64_t seed_;
  Timeline& timeline_;
  Machines& machines_;
  DecisionLog* decisions_;
};

}  // namespace sim
