// How the suites measure: in CPU seconds, and in turns with a lower bound where there is one, so that a slow moment of
// the machine strikes both alike. The findings are counters of the benchmark.
#pragma once

#include <benchmark/benchmark.h>

#include <ctime>

#include "tools/bench/bench_report.hpp"

namespace bench {

using tools::kBytesEach;
using tools::kNsEach;
using tools::kOfFloor;

inline double cpu_seconds() {
  timespec spent{};
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &spent);
  return static_cast<double>(spent.tv_sec) + 1e-9 * static_cast<double>(spent.tv_nsec);
}

// The CPU time of some work: the number of items and the seconds that they took.
struct CpuCost {
  double items = 0, seconds = 0;

  void add(double more_items, double more_seconds) {
    items += more_items;
    seconds += more_seconds;
  }
  // `work` returns the number of items that it has done.
  double add(auto&& work) {
    const double begun = cpu_seconds();
    const auto done = static_cast<double>(work());
    const double took = cpu_seconds() - begun;
    add(done, took);
    return took;
  }
  [[nodiscard]] double seconds_each() const { return seconds / items; }
};

// One call of `work` should take at least 0.1 ms; otherwise the cost of reading the clock shows.
void measure(benchmark::State& state, auto&& work) {
  CpuCost cost;
  for (auto _ : state) state.SetIterationTime(cost.add(work));
  state.counters[kNsEach] = cost.seconds_each() * 1e9;
}

// `floor` does only the unavoidable part of the work, for about as many items.
void measure(benchmark::State& state, auto&& work, auto&& floor) {
  CpuCost cost, bound;
  for (auto _ : state) {
    state.SetIterationTime(cost.add(work));
    bound.add(floor);
  }
  state.counters[kNsEach] = cost.seconds_each() * 1e9;
  state.counters[kOfFloor] = bound.seconds_each() / cost.seconds_each();
}

}  // namespace bench
