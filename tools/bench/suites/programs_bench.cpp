// Shipped programs under virtual time, at three nodes. The floor is the CPU time of the same programs without
// bellwether: see programs_floor.hpp.
#include <array>

#include "core/base/bad_input.hpp"
#include "sim/run/world/replay.hpp"
#include "tools/bench/run_benchmarks.hpp"
#include "tools/bench/suites/programs_floor.hpp"
#include "tools/bench/suites/shipped_files.hpp"
#include "tools/programs/launch/test_programs.hpp"
#include "tools/programs/maelstrom/maelstrom_test.hpp"

namespace bench {
namespace {

class InputRecorder final : public core::RecordSink {
 public:
  void on(const core::Record& record) override {
    const bool request = record.kind == core::Kind::request;
    if (!request && record.kind != core::Kind::recv) return;
    const std::string from = request ? "c1" : "n" + std::to_string(record.peer);
    const std::string number = request ? R"("msg_id":)" + std::to_string(lines.size()) + "," : "";
    lines.push_back({record.node, request,
                     R"({"src":")" + from + R"(","dest":"n)" + std::to_string(record.node) + R"(","body":{)" + number +
                         record.more->fact.substr(1) + "}\n"});
  }
  std::vector<InputLine> lines;
};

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
    run_over_pipes(flags.program, flags.arguments.front(), recorder.lines);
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
void add_programs(const char* name, const char* interpreter, const char* file, const char* workload) {
  std::error_code missing;
  if (!std::filesystem::exists(interpreter, missing) || shipped_file("programs").empty()) return;
  benchmark::RegisterBenchmark(name, run_programs, interpreter, file, workload)->UseManualTime();
}

[[maybe_unused]] const bool kProgramsAdded = tools::add_when_measuring([] {
  add_programs("programs/python", "/usr/bin/python3", "broadcast.py", "broadcast");
  add_programs("programs/node", "/usr/bin/node", "counter.js", "g-counter");
});

}  // namespace
}  // namespace bench
