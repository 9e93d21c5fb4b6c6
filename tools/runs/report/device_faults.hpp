// The faults that are in force on disks and clocks, so that a story does not say that one works while another fault
// of it goes on.
#pragma once

#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/scenario/faults.hpp"

namespace tools {

class DeviceFaults {
 public:
  // REQUIRES: the scenario outlives it.
  explicit DeviceFaults(const sim::Scenario& scenario) : scenario_{scenario} {}

  // The sentence for a fault or heal record; empty if the records of its nodes tell it.
  std::string on(const core::Record& record);

 private:
  struct InForce {
    std::uint64_t number = 0;
    std::vector<core::Member> nodes;
    const sim::FaultType* type = nullptr;
  };

  const sim::Scenario& scenario_;
  std::vector<InForce> faults_;
};

}  // namespace tools
