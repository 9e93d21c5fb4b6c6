// Scenarios with a `test`: what starts their programs, and the clients that test them.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/verdict/note.hpp"
#include "sim/programs/clients/plan.hpp"
#include "sim/programs/live/host.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/base/mode.hpp"

namespace tools {

struct Breakpoint;

// What the clients do. REQUIRES: the scenario has a test.
TestPlan plan_of(const sim::Scenario& scenario);

// A command line that means these words.
std::string command_line(const std::vector<std::string>& words);

// What flags add to a test, and no scenario can say.
struct TestOptions {
  std::string store{};              // the folder for logs and histories (store_folder.hpp); "": none
  double availability = 0;          // the part of the operations that must succeed, from 0 to 1
  bool each_type_succeeds = false;  // see TestPlan
  bool ends_with_reads = false;     // the run ends with the last final read, not with its duration
  bool fresh_clients = true;        // see TestPlan
  std::string calls_of{};           // the node whose system calls are printed; "": none
  std::shared_ptr<const Breakpoint> breakpoint{};
  std::string failures{};  // the folder for a scenario whose node ends this process; "": a temporary one
  Mode mode = Mode::sim;
  // For Mode::live; attach_programs() sets them, and must then be called before any thread starts.
  live::Abilities abilities{};
  sim::Notes notes{};
};

// Gives each scenario what starts its programs and its `expect.command`, for whoever replays it. `program`: a command
// line in place of those in the files; "": none. Relative paths become whole ones: those in a file count from its
// folder, those in `program` from the present one. Throws BadInput.
void attach_programs(std::vector<sim::Scenario>& scenarios, const std::string& program = "", TestOptions options = {});

// For a second run, which stores and prints nothing.
sim::Scenario without_options(sim::Scenario scenario);

}  // namespace tools
