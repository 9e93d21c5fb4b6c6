// A program from <bellwether/node.hpp> tells by itself who leads. Only its binary shows that, so the decoder leaves the
// question open until the programs are attached.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// In place of a command line: the built-in nodes serve the test.
constexpr std::string_view kBuiltInProgram = "built-in";
bool names_built_in(const TestLoad& test);

// The command line begins with the path of something that is no script.
bool may_be_compiled_node(const std::string& command);

// By `observe`, or perhaps by themselves. REQUIRES: the scenario has a test.
bool may_tell_leaders(const Scenario& scenario);
bool may_tell_suspicions(const Scenario& scenario);  // likewise

// Some fault, request or expectation is about the leader.
bool asks_for_leaders(const Scenario& scenario);

}  // namespace sim
