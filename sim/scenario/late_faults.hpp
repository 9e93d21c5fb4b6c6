// Faults that are still in force when the clients of a test read what the programs have kept.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// The fault is in force at that time, as far as the file alone tells. Faults that wait for a record never are.
// REQUIRES: it is an item of the scenario's list.
bool in_force(const Scenario& scenario, const Fault& fault, Duration at);

// When it strikes for the last time before `end`; no value: it does not, or nobody knows.
std::optional<Duration> last_strike(const Trigger& trigger, Duration end);

// From when a fault with a time can stop a node, change a link or fail a write; forever(): none does.
Duration first_trouble(const Scenario& scenario);

// When a fault with a time last begins or ends within the run, or a node joins or leaves.
Duration last_disturbance(const Scenario& scenario);

// It stops or pauses nodes, or cuts links; a link that loses everything is cut.
bool takes_nodes_away(const Action& action);

// One fault crashes or pauses every node, from before the first request to the end. REQUIRES: it has a test.
bool stops_all_before_load(const Scenario& scenario);

// Shortens faults that would outlast the test.
void end_in_test(Scenario& out);

}  // namespace sim
