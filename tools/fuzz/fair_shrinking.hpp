// A repaired server must pass a shrunk scenario.
#pragma once

#include "sim/hunt/failure.hpp"

namespace tools {

// For such a failure: the smaller scenario has the same `run` and `input`, and no new fault gets in their way.
bool gives_same_chance(const sim::Scenario& given, const sim::Scenario& smaller, const std::string& signature);

// Adds what the given scenario tolerates, and that no leader has to step down.
void tolerate_as_before(const sim::Scenario& given, const sim::Failure& failure, sim::Expect& expect);

// Gives up the patterns and expectations that the shrunk run has not met, but for its failure: it may be too short for
// them. All others stay, so that a server that does nothing does not pass.
void excuse_unmet(const sim::Outcome& outcome, const sim::Failure& failure, sim::Scenario& shrunk);

}  // namespace tools
