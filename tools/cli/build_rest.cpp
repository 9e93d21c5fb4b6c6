// In place of the commands that the first build leaves out (CMake: ALL_COMMANDS=OFF): when one is called, it builds the
// whole program and starts that with the same arguments.
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <iostream>

#include "sim/explore/replay_steps.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/cli/commands.hpp"

namespace tools {
namespace {

// Installs what is missing, then builds; it prints its progress to stderr.
const std::string kBuild = "'" SOURCE_DIR "/tools/setup.sh' '" BINARY_DIR "'";

// `what`: is missing.
[[noreturn]] void build_and_start(const std::string& what, std::vector<std::string> arguments) {
  std::cerr << "bellwether: " << what << " is not built yet. Building all commands, once.\n";
  const int status = std::system((kBuild + " </dev/null >&2").c_str());
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGINT) std::exit(static_cast<int>(ExitCode::interrupted));
  if (status != 0) throw BadInput("bellwether: the build failed. To try again: " + kBuild);
  std::vector<char*> words;
  for (std::string& argument : arguments) words.push_back(argument.data());
  words.push_back(nullptr);
  execv(BINARY_DIR "/bellwether", words.data());
  throw BadInput("bellwether: all commands are built, but " BINARY_DIR "/bellwether cannot be started");
}

void build_when_called(CLI::App& command, Invocation& invocation) {
  pass_arguments_on(command,
                    [&invocation] { build_and_start("`" + invocation.arguments.at(1) + "`", invocation.arguments); });
}

}  // namespace

void load_programs(std::vector<sim::Scenario>& scenarios, const std::string& program, const Invocation& invocation,
                   const std::string& /*store*/) {
  const auto any = [&](auto&& is) { return std::any_of(scenarios.begin(), scenarios.end(), is); };
  if (!program.empty() || any([](const sim::Scenario& one) { return one.test.has_value(); }))
    build_and_start("what tests programs", invocation.arguments);
  if (any([](const sim::Scenario& one) { return !one.steps.empty(); }))
    build_and_start("what replays `steps:`", invocation.arguments);
}

void add_bench(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_check(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_city(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_client(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_compare(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_completion(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_manual(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_export(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_fuzz(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_grade(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_history(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_tail(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_keygen(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_live(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_logs(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_maelstrom(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_node(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_remove(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_replay(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_schema(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_shrink(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_status(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_submit(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}
void add_view(CLI::App& command, Invocation& invocation) {
  build_when_called(command, invocation);
}

}  // namespace tools

// Commands that replay scenarios have called load_programs() before.
sim::Outcome sim::replay_steps(const Scenario&, std::uint64_t, std::span<core::RecordSink* const>) {
  throw tools::BadInput("bellwether: what replays `steps:` is not built yet. To build it: " + tools::kBuild);
}
