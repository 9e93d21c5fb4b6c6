// Judges final reads in a group that faults have left divided. A read need not show what only nodes in other parts
// have known since shortly before the faults.
#pragma once

#include <functional>
#include <vector>

#include "sim/judge/operations/operation.hpp"
#include "sim/judge/verdict/undecided.hpp"

namespace tools {

using Check = std::function<std::vector<Contradiction>(const History&)>;

// Some final read is among its operations, so a later one may not have the contradiction.
bool is_of_final_read(const Contradiction& contradiction, const History& history);

// `spread_by`: what any node knew then, all must have.
std::vector<Contradiction> check_by_parts(const Check& check, const History& history, const sim::Aftermath& aftermath,
                                          core::Instant spread_by);

}  // namespace tools
