#include "tools/cli/base/commands.hpp"

namespace tools {
namespace {

constexpr const char* kSimulate = "Simulate scenarios";
constexpr const char* kFindBugs = "Find and explain bugs";
constexpr const char* kTraces = "Inspect traces";
constexpr const char* kPrograms = "Test your own program";
constexpr const char* kLive = "Run scenarios and examples live";
constexpr const char* kOperate = "Operate a live group";
constexpr const char* kOther = "Other commands";

// In the order of --help. The commands of a group are adjacent. Those without a function here are in
// tools/cli/later_commands.hpp.
constexpr Command kCommands[] = {
    {kSimulate, "run", "Run scenarios in virtual time: the built-in protocol, programs or servers", add_run},
    {kSimulate, "init", "Write a scenario to begin with, or a project with a node in C++"},
    {kSimulate, "validate", "Check scenario files without running them", add_validate},
    {kSimulate, "schema", "Print the JSON Schema of scenario files"},
    {kSimulate, "compare", "Compare two sets of results, with confidence intervals"},
    {kFindBugs, "fuzz", "Run random scenarios with faults, and shrink those that fail"},
    {kFindBugs, "check", "Explore all states of a small group, within bounds"},
    {kFindBugs, "shrink", "Minimise a failing scenario"},
    {kFindBugs, "explain", "Explain why a scenario fails: the rule, the evidence, the causes", add_explain},
    {kFindBugs, "debug", "Replay to a failure or a time, and show where the threads of a node are"},
    {kTraces, "logs", "Print a trace as text, optionally with one column per node"},
    {kTraces, "view", "Write an HTML page that shows a trace"},
    {kTraces, "diff", "Show the first records that differ in two traces", add_diff},
    {kTraces, "export", "Convert a trace for Perfetto, ShiViz or Mermaid"},
    {kPrograms, "maelstrom", "Test a program in any language that speaks Maelstrom's protocol"},
    {kPrograms, "history", "Check a history of requests and replies from any system"},
    {kPrograms, "grade", "Grade programs or servers against a rubric"},
    {kLive, "live", "Run scenarios in real time: a process for each node, real sockets and disks"},
    {kLive, "replay", "Re-execute recorded live nodes, and simulate their group"},
    {kLive, "city", "Start the example city: emergency dispatch and traffic lights"},
    {kLive, "client", "Run a car, an ambulance, a hospital or a lamp of a live group"},
    {kOperate, "node", "Run a member of a live group"},
    {kOperate, "keygen", "Generate the shared key of a live group"},
    {kOperate, "status", "Show the state of a live group"},
    {kOperate, "submit", "Submit each line of stdin as an event to a live group"},
    {kOperate, "tail", "Print the delivered events of a live group, without gaps"},
    {kOperate, "kv", "Write and read the key-value store of a live group"},
    {kOperate, "remove", "Remove a running or failed member from a live group"},
    {kOperate, "backup", "Copy the state of a running group to a file"},
    {kOperate, "restore", "Create a new group from a backup or a surviving member"},
    {kOther, "bench", "Run the benchmarks"},
    {kOther, "manual", "Write the man pages"},
    {kOther, "completion", "Print a script that completes commands in bash, zsh or fish"},
};

}  // namespace

std::span<const Command> all_commands() {
  return kCommands;
}

}  // namespace tools
