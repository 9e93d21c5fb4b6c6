// The faults of a scenario as text.
#pragma once

#include <string>

#include "core/trace/record.hpp"
#include "sim/scenario/faults.hpp"

namespace tools {

// "partition: n1 n2 | n3 n4 n5", "the disk of n2 is full: the next write will stop the node". Empty for faults that
// crash, restart or pause nodes: the records of these nodes tell it. REQUIRES: a `fault` or `heal` record.
std::string fault_text(const core::Record& record, const sim::Scenario& scenario);

// What an item of the scenario's `messages` does. REQUIRES: a `fate` record.
std::string fate_text(const core::Record& record, const sim::Scenario& scenario);

}  // namespace tools
