#include "sim/programs/output/fault_patterns.hpp"

namespace sim {

FaultPatterns::FaultPatterns(const Scenario& scenario) {
  for (const Fault& fault : scenario.faults) {
    if (const auto* when = std::get_if<When>(&fault.trigger))
      by_text_.try_emplace(when->log, "when.log", when->log, scenario.group);
    if (const auto* run = std::get_if<RunCommand>(&fault.action))
      by_text_.try_emplace(run->prints, "run.prints", run->prints, scenario.group);
  }
}

}  // namespace sim
