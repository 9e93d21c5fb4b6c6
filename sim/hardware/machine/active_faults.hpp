// The clock, disk and liar faults that are in force, and what they amount to at each member. If two of them disagree,
// the one that began last wins; when it ends, the other takes effect again.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/hardware/machine/disk.hpp"
#include "sim/hardware/network/geometry.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

class ActiveFaults {
 public:
  // REQUIRES: the scenario outlives this object.
  explicit ActiveFaults(const Scenario& scenario);

  // The fault with this index in the scenario begins at these members (ascending). The handle names it
  // until end().
  using Handle = std::uint32_t;
  Handle begin(std::uint32_t fault, Members members);
  void end(Handle handle);              // no effect if it has ended already
  void end_at(const Members& members);  // ends all faults at these members (ascending)
  void end_all() { in_force_.clear(); }

  [[nodiscard]] std::int32_t drift_ppm(Member member) const;
  [[nodiscard]] Duration wall_clock_ahead(Member member) const;
  [[nodiscard]] bool lies(Member member) const;
  // Valid as long as this object.
  [[nodiscard]] Disk::Condition disk(Member member) const;

 private:
  struct ActiveFault {
    Handle handle = 0;
    std::uint32_t fault = 0;
    Members members;
  };
  void for_each_at(Member member, auto use) const;

  const Scenario& scenario_;
  std::vector<std::optional<LatencyTable>> slow_;  // by fault: latency of a disk sync, if the fault makes disks slow
  std::vector<ActiveFault> in_force_;              // oldest first
  Handle last_handle_ = 0;
};

}  // namespace sim
