#include "sim/programs/output/check_patterns.hpp"

#include "sim/programs/output/fault_patterns.hpp"
#include "sim/programs/output/observer.hpp"
#include "sim/programs/output/readiness.hpp"

namespace sim {

void check_patterns(const Scenario& scenario) {
  const Observer of_output{scenario};
  const FaultPatterns of_faults{scenario};
  if (scenario.servers) const Readiness of_starts{scenario};
}

}  // namespace sim
