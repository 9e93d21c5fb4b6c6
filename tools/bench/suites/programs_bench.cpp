// Shipped programs under virtual time, at three nodes. The floor is the CPU time of the same programs without
// bellwether: each reads from a file the lines that its node got in the simulation.
#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <csignal>

#include "core/base/bad_input.hpp"
#include "sim/process/tracee/descriptor.hpp"
#include "sim/world/replay.hpp"
#include "tools/bench/suites/shipped_files.hpp"
#include "tools/maelstrom/maelstrom_test.hpp"
#include "tools/maelstrom/test_programs.hpp"

namespace bench {
namespace {

using tools::program::Descriptor;

struct NodeInput {
  std::string lines;
  std::size_t requests = 0;
};

class InputRecorder final : public core::RecordSink {
 public:
  void on(const core::Record& record) override {
    const bool request = record.kind == core::Kind::request;
    if (!request && record.kind != core::Kind::recv) return;
    NodeInput& input = inputs.at(record.node);
    const std::string from = request ? "c1" : "n" + std::to_string(record.peer);
    const std::string number = request ? R"("msg_id":)" + std::to_string(++input.requests) + "," : "";
    input.lines += R"({"src":")" + from + R"(","dest":"n)" + std::to_string(record.node) + R"(","body":{)" + number +
                   record.more->fact.substr(1) + "}\n";
  }
  std::array<NodeInput, 3> inputs;
};

// Until it has answered all requests.
void run_natively(std::string interpreter, std::string program, const NodeInput& input) {
  constexpr std::string_view kAnswer = "in_reply_to";
  const Descriptor lines{memfd_create("lines", MFD_CLOEXEC)};
  std::array<int, 2> ends{};
  if (pwrite(lines.get(), input.lines.data(), input.lines.size(), 0) < 0 || pipe2(ends.data(), O_CLOEXEC) != 0)
    throw tools::BadInput("the input cannot be written");
  const Descriptor output{ends[0]};
  posix_spawn_file_actions_t files{};
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, lines.get(), STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&files, ends[1], STDOUT_FILENO);
  std::string no_files = "PYTHONDONTWRITEBYTECODE=1";
  const std::array<char*, 3> words{interpreter.data(), program.data(), nullptr}, variables{no_files.data()};
  pid_t child = 0;
  const int failed = posix_spawn(&child, words[0], &files, nullptr, words.data(), variables.data());
  posix_spawn_file_actions_destroy(&files);
  close(ends[1]);
  if (failed != 0) throw tools::BadInput("cannot start " + interpreter);
  std::size_t answers = 0;
  std::string text;
  std::array<char, 1 << 16> buffer{};
  for (ssize_t size = 0; answers < input.requests && (size = read(output.get(), buffer.data(), buffer.size())) > 0;) {
    text.append(buffer.data(), static_cast<std::size_t>(size));
    for (std::size_t at = 0; (at = text.find(kAnswer, at)) != std::string::npos; ++at) ++answers;
    text.erase(0, text.size() - std::min(text.size(), kAnswer.size() - 1));
  }
  kill(child, SIGKILL);
  waitpid(child, nullptr, 0);
  if (answers < input.requests) throw tools::BadInput("without the simulator, some requests got no answer");
}

void run_programs(benchmark::State& state, const char* interpreter, const char* file, const char* workload) try {
  state.SetLabel("request, at three nodes");
  tools::MaelstromFlags flags;
  flags.program = interpreter;
  flags.arguments = {shipped_file(std::string{"programs/"} + file)};
  flags.workload = workload;
  flags.node_count = 3, flags.rate = 200, flags.time_limit = core::Duration::s(10);
  std::vector<sim::Scenario> scenarios{tools::scenario_of(flags, 1)};
  tools::attach_programs(scenarios);
  CpuCost cost, floor;
  for (auto _ : state) {
    InputRecorder recorder;
    const double begun = cpu_seconds_with_children();
    const sim::Outcome outcome = sim::replay(scenarios.front(), 1, std::array<core::RecordSink*, 1>{&recorder});
    if (!outcome.judgement.passed) return state.SkipWithError("the run failed");
    const double between = cpu_seconds_with_children();
    for (const NodeInput& input : recorder.inputs) run_natively(flags.program, flags.arguments.front(), input);
    const auto requests = static_cast<double>(outcome.programs.requests.size());
    cost.add(requests, between - begun);
    floor.add(requests, cpu_seconds_with_children() - between);
    state.SetIterationTime(between - begun);
  }
  state.counters[kNsEach] = cost.seconds_each() * 1e9;
  state.counters[kOfFloor] = floor.seconds_each() / cost.seconds_each();
} catch (const tools::BadInput& problem) {
  state.SkipWithError(problem.what());
}

// Only where Debian's interpreter is installed.
bool add_programs(const char* name, const char* interpreter, const char* file, const char* workload) noexcept {
  std::error_code missing;
  if (!std::filesystem::exists(interpreter, missing) || shipped_file("programs").empty()) return false;
  benchmark::RegisterBenchmark(name, run_programs, interpreter, file, workload)->UseManualTime();
  return true;
}

[[maybe_unused]] const bool kHasPython =
                                add_programs("programs/python", "/usr/bin/python3", "broadcast.py", "broadcast"),
                            kHasNode = add_programs("programs/node", "/usr/bin/node", "counter.js", "g-counter");

}  // namespace
}  // namespace bench
