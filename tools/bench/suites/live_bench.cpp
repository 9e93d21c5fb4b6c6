// A live group of three on this machine: real processes, sockets and disks, in the time of the wall. Saturated, the
// lower bound is the bare sequencer in the same run with the same bytes. Other work on the machine shows at once.
#include <algorithm>
#include <array>
#include <cstdio>
#include <stdexcept>

#include "tools/bench/suites/live_client.hpp"
#include "tools/bench/suites/live_floor.hpp"
#include "tools/bench/suites/live_group.hpp"
#include "tools/bench/suites/measure.hpp"

namespace bench {
namespace {

constexpr std::size_t kOutstanding = 5'000, kHeader = 48;

void report(benchmark::State& state, double seconds_each, const std::string& label) {
  state.counters[kNsEach] = seconds_each * 1e9;
  state.SetLabel(label);
}

// What throws has not been measured.
void attempt(benchmark::State& state, auto&& work) {
  for (auto each : state) {
    static_cast<void>(each);
    try {
      work();
    } catch (const std::runtime_error& error) {
      state.SkipWithError(error.what());
      return;
    }
  }
}

void saturated(benchmark::State& state, const LiveLoad& load) {
  attempt(state, [&] {
    const LiveFindings found = measure(load);
    const auto events = static_cast<double>(load.events);
    state.counters[kOfFloor] = bare_sequencer(load.events, kOutstanding, load.bytes + kHeader) / found.seconds;
    report(state, found.seconds / events, "event in order at all three");
  });
}

void from_client(benchmark::State& state, core::Storage storage) {
  constexpr std::size_t kLines = 200'000, kBytes = 100;
  attempt(state, [&] {
    const double seconds = submit_seconds(storage, kLines, kBytes);
    state.counters[kOfFloor] = bare_sequencer(kLines, kOutstanding, kBytes + kHeader) / seconds;
    report(state, seconds / kLines, "line of `submit` acknowledged");
  });
}

void with_state(benchmark::State& state, std::size_t megabytes) {
  attempt(state, [&] {
    const StateCost cost = cost_of_state(megabytes);
    state.counters[kBytesEach] = static_cast<double>(cost.peak_bytes);
    report(state, cost.median_s,
           "median small put; the longest " + std::to_string(static_cast<int>(cost.longest_s * 1e3)) + " ms");
  });
}

// REQUIRES: they ascend.
double seconds_at(const std::vector<std::int64_t>& latencies, std::size_t percent) {
  return 1e-9 * static_cast<double>(latencies[latencies.size() * percent / 100]);
}

double cpu_of(const LiveFindings& found) {
  return found.cpu_s;
}
double time_of(const LiveFindings& found) {
  return found.seconds;
}
double median_latency_of(const LiveFindings& found) {
  return seconds_at(found.latencies, 50);
}

// What a feature costs.
struct Feature {
  bool LiveLoad::*on;
  double (*cost)(const LiveFindings& found);
  const char* label;
};

// In turns with the same group that does without the feature; the median of the pairs counts. Many short pairs are
// disturbed less by other work than a few long ones.
void compared(benchmark::State& state, LiveLoad load, const Feature& feature) {
  constexpr std::size_t kTimes = 21;
  load.events /= 5;
  load.polls = feature.cost != cpu_of;  // else the time that a feature leaves over would count, too
  attempt(state, [&] {
    std::vector loads(2 * kTimes, load);
    for (std::size_t i = 0; i < kTimes; ++i) loads[2 * i + 1].*feature.on = true;
    const std::vector<LiveFindings> found = measure(loads);
    std::array<double, kTimes> ratios{}, with{};
    for (std::size_t i = 0; i < kTimes; ++i) {
      with[i] = feature.cost(found[2 * i + 1]);
      ratios[i] = feature.cost(found[2 * i]) / with[i];
    }
    std::sort(ratios.begin(), ratios.end()), std::sort(with.begin(), with.end());
    state.counters[kOfFloor] = ratios[kTimes / 2];
    const double each = feature.cost == median_latency_of ? 1.0 : static_cast<double>(load.events);
    report(state, with[kTimes / 2] / each, feature.label);
  });
}

void one_at_a_time(benchmark::State& state, const LiveLoad& load) {
  attempt(state, [&] {
    const std::vector<std::int64_t> ours = measure(load).latencies;
    const std::vector<std::int64_t> bare = bare_quorum_latencies(load.events, load.bytes + kHeader);
    state.counters[kOfFloor] = seconds_at(bare, 50) / seconds_at(ours, 50);
    std::array<char, 100> label{};
    std::snprintf(label.data(), label.size(), "median time to the acknowledgement; p99 %.0f µs (floor: %.0f)",
                  seconds_at(ours, 99) * 1e6, seconds_at(bare, 99) * 1e6);
    report(state, seconds_at(ours, 50), label.data());
  });
}

void beside_other_work(benchmark::State& state, const LiveLoad& load) {
  const BusyCore other_work;
  one_at_a_time(state, load);
}

void fail_over(benchmark::State& state, Blow blow, const core::Timing& timing) {
  constexpr std::size_t kTimes = 20;
  attempt(state, [&] {
    std::vector<std::int64_t> gaps = longest_gaps(blow, timing, kTimes);
    std::sort(gaps.begin(), gaps.end());
    std::array<char, 80> label{};
    std::snprintf(label.data(), label.size(), "median of %zu longest silences; the longest %.0f ms", kTimes,
                  1e-6 * static_cast<double>(gaps.back()));
    report(state, 1e-9 * static_cast<double>(gaps[kTimes / 2]), label.data());
  });
}

core::Timing quick() {
  core::Timing timing;
  timing.heartbeat_interval = core::Duration::ms(50);
  timing.phi_acceptable_pause = core::Duration::ms(100);
  timing.phi_min_stddev = core::Duration::ms(10);
  timing.answer_timeout = core::Duration::ms(100);
  return timing;
}

using core::Storage, net::Form;
const LiveLoad kVolatile{.events = 500'000, .outstanding = kOutstanding};
const LiveLoad kDurable{.storage = Storage::durable, .events = 100'000, .outstanding = kOutstanding};
const LiveLoad kJson{.form = Form::json, .events = 100'000, .outstanding = kOutstanding};
const LiveLoad kPaced{.events = 160'000, .outstanding = kOutstanding, .rate = 100'000};
const LiveLoad kOneVolatile{.events = 10'000};
const LiveLoad kOneDurable{.storage = Storage::durable, .events = 3'000};
const Feature kRecorded{&LiveLoad::record, cpu_of, "CPU of all three, recorded; floor: not recorded"};
const Feature kWithKey{&LiveLoad::key, time_of, "event in order at all three, with a key; floor: without"};
const Feature kOneWithKey{&LiveLoad::key, median_latency_of,
                          "median time to the acknowledgement; floor: without a key"};

}  // namespace

BENCHMARK_CAPTURE(from_client, volatile, Storage::memory)->Name("live/submit/volatile")->Iterations(1);
BENCHMARK_CAPTURE(from_client, durable, Storage::durable)->Name("live/submit/durable")->Iterations(1);
BENCHMARK_CAPTURE(with_state, mb2, 2)->Name("live/state/2MB")->Iterations(1);
BENCHMARK_CAPTURE(with_state, mb20, 20)->Name("live/state/20MB")->Iterations(1);
BENCHMARK_CAPTURE(with_state, mb200, 200)->Name("live/state/200MB")->Iterations(1);
BENCHMARK_CAPTURE(saturated, volatile, kVolatile)->Name("live/volatile")->Iterations(1);
BENCHMARK_CAPTURE(saturated, durable, kDurable)->Name("live/durable")->Iterations(1);
BENCHMARK_CAPTURE(saturated, json, kJson)->Name("live/json")->Iterations(1);
BENCHMARK_CAPTURE(compared, recorded_volatile, kVolatile, kRecorded)->Name("live/recorded/volatile")->Iterations(1);
BENCHMARK_CAPTURE(compared, recorded_durable, kDurable, kRecorded)->Name("live/recorded/durable")->Iterations(1);
BENCHMARK_CAPTURE(compared, recorded_paced, kPaced, kRecorded)->Name("live/recorded/paced")->Iterations(1);
BENCHMARK_CAPTURE(compared, key_volatile, kVolatile, kWithKey)->Name("live/key/volatile")->Iterations(1);
BENCHMARK_CAPTURE(compared, key_durable, kDurable, kWithKey)->Name("live/key/durable")->Iterations(1);
BENCHMARK_CAPTURE(compared, key_one, kOneVolatile, kOneWithKey)->Name("live/key/one")->Iterations(1);
BENCHMARK_CAPTURE(one_at_a_time, volatile, kOneVolatile)->Name("live/one/volatile")->Iterations(1);
BENCHMARK_CAPTURE(beside_other_work, busy, kOneVolatile)->Name("live/one/busy")->Iterations(1);
BENCHMARK_CAPTURE(one_at_a_time, durable, kOneDurable)->Name("live/one/durable")->Iterations(1);
BENCHMARK_CAPTURE(fail_over, kill, Blow::kill, core::Timing{})->Name("live/fail-over/killed")->Iterations(1);
BENCHMARK_CAPTURE(fail_over, stop, Blow::stop, quick())->Name("live/fail-over/stopped")->Iterations(1);

}  // namespace bench
