// From a scenario and the flags of `fuzz` to a search.
#pragma once

#include <set>

#include "tools/search/fuzz/fuzz_options.hpp"
#include "tools/search/fuzz/variants.hpp"

namespace tools {

// Runs the probe, if the scenario has programs; variants share it where they can. `warnings` gets what the search
// leaves out. Throws BadInput. REQUIRES: there is a variant.
Variants plan_searches(const std::vector<sim::Scenario>& variants, const FuzzOptions& options,
                       std::set<std::string>& warnings);

}  // namespace tools
