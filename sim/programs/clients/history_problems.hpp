// What is wrong with the history of a test, or missing in it, as the verdict tells it.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/operations/operation.hpp"
#include "sim/judge/verdict/note.hpp"
#include "sim/programs/clients/plan.hpp"
#include "sim/run/world/outside.hpp"

namespace tools {

// It is dated when its last operation ends, and names the requests as the trace does.
sim::Outside::Problem problem_of(const Contradiction& contradiction, const History& history);
// Adds how the last read has failed, if it has.
void quote_last_read(sim::Outside::Problem& problem, const History& history, const TestPlan& plan);

// A test says nothing about a type of operation that never succeeds: `nothing-answered`. It is only a note if the
// requests are planned, since a fault may be there to prevent one; or if a store has refused, which the checker judges.
struct Unanswered {
  std::vector<sim::Outside::Problem> problems;
  sim::Notes notes;
  std::vector<std::string> types;  // of the problems; "": any request will do
};
// `load`: only the types of so many first operations must succeed.
Unanswered unanswered_types(const History& history, std::size_t load, const TestPlan& plan);

}  // namespace tools
