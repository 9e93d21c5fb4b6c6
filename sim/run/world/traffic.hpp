// Cars that wait at traffic lights. Now and then a random approach reports their number to the node of its lamp.
#pragma once

#include <cstdint>

#include "sim/run/record/timeline.hpp"
#include "sim/run/world/machines.hpp"

namespace sim {

class Traffic {
 public:
  // REQUIRES: all but the seed outlive the traffic.
  Traffic(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, Machines& machines)
      : scenario_{scenario}, seed_{seed}, timeline_{timeline}, machines_{machines} {}

  void schedule();
  void on_due();  // Due::Kind::traffic: reports some cars, and schedules the next report

 private:
  const Scenario& scenario_;
  std::uint64_t seed_;
  Timeline& timeline_;
  Machines& machines_;
  std::uint64_t reports_ = 0;
};

}  // namespace sim
