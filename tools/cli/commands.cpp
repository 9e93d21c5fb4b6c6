#include "tools/cli/commands.hpp"

// The first build (CMake: ALL_COMMANDS=OFF) lists these commands, but does not have them.
#ifdef FIRST_BUILD
#define LATER(add) nullptr
#else
#define LATER(add) add
#endif

namespace tools {
namespace {

constexpr Command kCommands[] = {
    {"run", "Replay scenarios in virtual time and print what happened", add_run},
    {"explain", "Explain why a scenario fails: the rule, the evidence, the causes", add_explain},
    {"validate", "Check scenario files without running them", add_validate},
    {"compare", "Compare the results of two versions or settings, with confidence intervals", LATER(add_compare)},
    {"schema", "Print the JSON Schema of scenario files", LATER(add_schema)},
    {"fuzz", "Run random scenarios with faults, and shrink those that fail", LATER(add_fuzz)},
    {"check", "Explore everything that can happen to a small group", LATER(add_check)},
    {"shrink", "Make a failing scenario as small as possible", LATER(add_shrink)},
    {"maelstrom", "Test your own program, in any language, by Maelstrom's protocol", LATER(add_maelstrom)},
    {"history", "Judge a history of requests and answers from any system", LATER(add_history)},
    {"grade", "Grade the programs of students by scenarios and points", LATER(add_grade)},
    {"logs", "Print a trace as text, on request with one column for each node", LATER(add_logs)},
    {"view", "Make an HTML page that shows a trace", LATER(add_view)},
    {"diff", "Show the first records that differ in two traces", add_diff},
    {"export", "Convert a trace for Perfetto, ShiViz or Mermaid", LATER(add_export)},
    {"live", "Run scenarios in real time: a process for each node, real sockets and disks", LATER(add_live)},
    {"replay", "Run recorded live nodes again, and their group in the simulator", LATER(add_replay)},
    {"city", "Start a live group with traffic lights and ambulances, to look at and to break", LATER(add_city)},
    {"node", "Run a member of a live group", LATER(add_node)},
    {"keygen", "Make a key, without which nobody belongs to a live group", LATER(add_keygen)},
    {"status", "Show the state of a live group", LATER(add_status)},
    {"submit", "Submit each line of stdin as an event to a live group", LATER(add_submit)},
    {"tail", "Print the delivered events of a live group, without gaps", LATER(add_tail)},
    {"kv", "Write and read the key-value store of a live group", LATER(add_kv)},
    {"remove", "Remove a member from a live group, dead or not", LATER(add_remove)},
    {"backup", "Copy the state of a running group to a file", LATER(add_backup)},
    {"restore", "Begin a new group from a backup, or from a surviving member", LATER(add_restore)},
    {"client", "Run a car, an ambulance, a hospital or a lamp of a live group", LATER(add_client)},
    {"bench", "Measure the speed, where possible as a share of a lower bound", LATER(add_bench)},
    {"manual", "Write the man pages", LATER(add_manual)},
    {"completion", "Print a script that completes commands in bash, zsh or fish", LATER(add_completion)},
};

}  // namespace

std::span<const Command> all_commands() {
  return kCommands;
}

}  // namespace tools
