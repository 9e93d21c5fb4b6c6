// The shipped scenarios of servers. An item is a second of virtual time, so items/s is the speed against real time. The
// CPU time is that of the simulator, the servers and their adapters together.
#include <sys/resource.h>

#include <filesystem>

#include "core/base/bad_input.hpp"
#include "sim/world/replay.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/bench/suites/measure.hpp"
#include "tools/maelstrom/test_programs.hpp"

namespace bench {
namespace {

double cpu_seconds_with_children() {
  rusage used{};
  getrusage(RUSAGE_CHILDREN, &used);
  return cpu_seconds() + static_cast<double>(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
         1e-6 * static_cast<double>(used.ru_utime.tv_usec + used.ru_stime.tv_usec);
}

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

// Only where Debian's package is installed. The scenarios are in the checkout, or installed beside the program.
bool add_servers(const std::string& name, const char* server) noexcept {
  namespace fs = std::filesystem;
  std::error_code missing;
  for (const char* place : {"../../scenarios/servers", "../share/bellwether/scenarios/servers"}) {
    const fs::path file = fs::read_symlink("/proc/self/exe", missing).parent_path() / place / (name + ".yaml");
    if (!fs::exists(server, missing) || !fs::exists(file, missing)) continue;
    benchmark::RegisterBenchmark(("servers/" + name).c_str(), run_servers, file.native())->UseManualTime();
    return true;
  }
  return false;
}

[[maybe_unused]] const bool kHasEtcd = add_servers("etcd", "/usr/bin/etcd"),
                            kHasRedis = add_servers("redis-sentinel", "/usr/bin/redis-server");

}  // namespace

}  // namespace bench
