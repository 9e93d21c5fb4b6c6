// Tells the ends of servers that no fault has caused. Under `restart_after` they violate no rule by themselves, so they
// must not excuse an outage: a server that hangs, gives up and hangs again would never be late.
#pragma once

#include "core/trace/record.hpp"
#include "sim/judge/facts/conditions.hpp"
#include "sim/judge/verdict/bit_set.hpp"

namespace sim {

class OwnEnds {
 public:
  // REQUIRES: both outlive it, and the conditions know each record first.
  OwnEnds(const Scenario& scenario, const Conditions& conditions);

  // Uses all disturbances. True for the crash of a node with a sound disk, since whose start no fault has begun,
  // struck or ended, and for the restart that follows.
  bool on(const core::Record& record);

 private:
  void on_fault(const core::Record& record);

  const Scenario& scenario_;
  const Conditions& conditions_;
  bool are_judged_;
  BitSet damaged_;      // nodes whose files a fault has damaged, which may keep them from running for good
  BitSet undisturbed_;  // nodes since whose start no fault has begun or ended
};

}  // namespace sim
