// The sentence of a story for the begin or end of a fault. It does not say that a disk or clock works while another
// fault of it goes on.
#pragma once

#include <string>

#include "sim/judge/facts/run_facts.hpp"

namespace tools {

// For a fault or heal record; empty if the records of its nodes tell it. REQUIRES: the facts know the record.
std::string fault_sentence(const core::Record& record, const sim::RunFacts& run);

}  // namespace tools
