// The shipped scenarios of servers. An item is a second of virtual time, so items/s is the speed against real time. The
// CPU time is that of the simulator, the servers and their adapters together.
#include <filesystem>

#include "core/base/bad_input.hpp"
#include "sim/kernel/tracee/launch.hpp"
#include "sim/run/world/replay.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/bench/run_benchmarks.hpp"
#include "tools/bench/suites/shipped_files.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace bench {
namespace {

void run_servers(benchmark::State& state, const std::string& file) try {
  state.SetLabel("second of virtual time, at three nodes");
  std::vector<sim::Scenario> scenarios = tools::load_scenarios({file}, {"duration=60s", "workload.0.stop=50s"});
  tools::attach_programs(scenarios);
  CpuCost cost;
  for (auto _ : state) {
    const double begun = cpu_seconds_with_children();
    if (!sim::replay(scenarios.front(), 1).judgement.passed) return state.SkipWithError("the run failed");
    const double took = cpu_seconds_with_children() - begun;
    cost.add(60, took);
    state.SetIterationTime(took);
  }
  state.counters[kNsEach] = cost.seconds_each() * 1e9;
} catch (const tools::BadInput& problem) {
  state.SkipWithError(problem.what());
}

// Only if the server is on the PATH.
void add_servers(const std::string& name, const char* server) {
  const std::filesystem::path file = shipped_file("servers/" + name + ".yaml");
  if (!tools::program::is_on_path(server) || file.empty()) return;
  benchmark::RegisterBenchmark(("servers/" + name).c_str(), run_servers, file.native())->UseManualTime();
}

[[maybe_unused]] const bool kServersAdded = tools::add_when_measuring([] {
  add_servers("etcd", "etcd");
  add_servers("redis-sentinel", "redis-server");
});

}  // namespace

}  // namespace bench
