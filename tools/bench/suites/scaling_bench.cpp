// Whether cost is linear: each input is measured in turns with a tenth of it, which is the floor. At 1.00 an item costs
// the same in both; at 0.67, ten times the items cost fifteen times as much.
#include <fstream>

#include "sim/run/world/replay.hpp"
#include "sim/scenario/decode.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/run_folder.hpp"
#include "tools/bench/suites/scenarios.hpp"
#include "tools/bench/suites/shipped_files.hpp"
#include "tools/programs/grade/grading.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"
#include "tools/runs/trace/read/record_reader.hpp"

namespace bench {
namespace {

// `make(size)` prepares work that returns its number of items.
void measure_tenfold(benchmark::State& state, const char* item, std::size_t size, const auto& make) try {
  state.SetLabel(std::string{item} + "; the floor is a tenth as many");
  const auto large = make(10 * size), small = make(size);
  CpuCost cost, floor;
  for (auto _ : state) {
    const double begun = cpu_seconds_with_children();
    const auto items = static_cast<double>(large());
    const double between = cpu_seconds_with_children();
    const auto few = static_cast<double>(small());
    floor.add(few, cpu_seconds_with_children() - between);
    cost.add(items, between - begun);
    state.SetIterationTime(between - begun);
  }
  state.counters[kNsEach] = cost.seconds_each() * 1e9;
  state.counters[kOfFloor] = floor.seconds_each() / cost.seconds_each();
} catch (const tools::BadInput& problem) {
  state.SkipWithError(problem.what());
}

// One a second.
std::string with_faults(std::size_t count, const std::string& action) {
  std::string text = "nodes: 3\nduration: " + std::to_string(count + 20) + "s\nfaults:\n";
  for (std::size_t i = 1; i <= count; ++i) text += "  - {at: " + std::to_string(i) + "s, " + action + ", for: 200ms}\n";
  return text;
}

void validate_faults(benchmark::State& state) {
  measure_tenfold(state, "crash validated", 400, [](std::size_t count) {
    return [count, text = "version: 1\n" + with_faults(count, "crash: n1")] {
      std::vector<sim::Problem> warnings;
      benchmark::DoNotOptimize(sim::decode(text, "bench", &warnings));
      return count;
    };
  });
}

void run_faults(benchmark::State& state, const char* action) {
  measure_tenfold(state, "fault simulated", 400, [action](std::size_t count) {
    return [count, faulty = scenario(with_faults(count, action))] {
      benchmark::DoNotOptimize(sim::replay(faulty, 1, {}));
      return count;
    };
  });
}

void read_records(benchmark::State& state) {
  const tools::RunFolder folder{"bench"};
  measure_tenfold(state, "record of a trace read", 20, [&](std::size_t seconds) {
    const std::string length = std::to_string(seconds), path = folder.path() / length;
    const sim::Scenario traced =
        scenario("nodes: 3\nduration: " + length + "s\nworkload: [{submit: 20/s, stop: " + length + "s}]\n");
    tools::OutputFile file{path};
    tools::JsonlTrace trace{file, traced, 1};
    trace.end(sim::replay(traced, 1, std::array<core::RecordSink*, 1>{&trace}));
    return [path] {
      std::size_t records = 0;
      for (tools::RecordReader reader{path}; reader.next();) ++records;
      return records;
    };
  });
}

// They end at once, so that the work of `grade` itself shows.
void grade_submissions(benchmark::State& state) {
  const tools::RunFolder folder{"bench"};
  std::ofstream{folder.path() / "echo.yaml"}
      << "{version: 1, nodes: 1, duration: 2s, workload: [{test: echo, stop: 1s}]}";
  std::ofstream{folder.path() / "rubric.yml"} << "[{scenario: echo.yaml, points: 1}]";
  const tools::Rubric rubric = tools::load_rubric(folder.path() / "rubric.yml");
  measure_tenfold(state, "submission graded", 20, [&](std::size_t count) {
    const std::filesystem::path place = folder.path() / std::to_string(count);
    for (std::size_t i = 0; i < count; ++i) {
      std::filesystem::create_directories(place / std::to_string(i) / "lab");
      std::ofstream{place / std::to_string(i) / "lab/main.sh"} << "#!/bin/sh\r\nexit\r\n";
    }
    return [&rubric, place] {
      std::size_t graded = 0;
      tools::GradingOptions options;
      options.threads = 1;
      tools::Roster roster{rubric, options};
      if (roster.prepare(tools::find_submissions(place, rubric)))
        tools::grade_all(rubric, roster, options, [&](const auto&) { ++graded; });
      return graded;
    };
  });
}

}  // namespace

BENCHMARK(validate_faults)->Name("scaling/faults/validate")->UseManualTime();
BENCHMARK_CAPTURE(run_faults, crash, "crash: n1")->Name("scaling/faults/crash")->UseManualTime();
BENCHMARK_CAPTURE(run_faults, isolate, "isolate: n1")->Name("scaling/faults/isolate")->UseManualTime();
BENCHMARK(read_records)->Name("scaling/records")->UseManualTime();
BENCHMARK(grade_submissions)->Name("scaling/submissions")->UseManualTime();

}  // namespace bench
