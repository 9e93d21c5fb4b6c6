// Clocks and sleeps.
#include <sys/resource.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <ctime>

#include "sim/process/calls/handlers.hpp"

namespace tools::program {
namespace {

// A look by a system call takes no less than one without.
core::Duration look_at(const Call& call, int clock) {
  call.machine.clock.spend(VirtualClock::kReadCost - VirtualClock::kStopCost);
  return call.machine.clock.now() - core::Instant{} + call.machine.clock.start_of(clock);
}

// `left`: where the rest of the time goes if a signal comes first, with which the program sleeps on; 0: nowhere.
Wait wait_for_time(const Call& call, core::Duration time, Address left) {
  return {.what = SleepWait{left}, .until = after(call.machine.clock.now(), time)};
}

}  // namespace

Outcome read_clock(const Call& call) {
  write_duration(call.thread.id, call.argument(1), look_at(call, call.number(0)));
  return Answer{};
}

Outcome read_time_of_day(const Call& call) {
  const std::int64_t us = look_at(call, CLOCK_REALTIME).ns / 1'000;
  if (call.argument(0) != 0)
    write_value(call.thread.id, call.argument(0), std::array<std::int64_t, 2>{us / 1'000'000, us % 1'000'000});
  if (call.argument(1) != 0) write_value(call.thread.id, call.argument(1), std::array<std::int32_t, 2>{});
  return Answer{};
}

Outcome read_seconds(const Call& call) {
  const std::int64_t seconds = look_at(call, CLOCK_REALTIME).ns / 1'000'000'000;
  if (call.argument(0) != 0) write_value(call.thread.id, call.argument(0), seconds);
  return Answer{seconds};
}

// Processor time passes as the clock does.
Outcome read_processor_ticks(const Call& call) {
  const std::int64_t ticks = look_at(call, CLOCK_MONOTONIC).ns / 10'000'000;
  if (call.argument(0) != 0) write_value(call.thread.id, call.argument(0), std::array<std::int64_t, 4>{ticks});
  return Answer{ticks};
}

Outcome read_usage(const Call& call) {
  rusage usage{};
  const std::int64_t us = call.machine.clock.now().ns / 1'000;
  usage.ru_utime = {us / 1'000'000, us % 1'000'000};
  write_value(call.thread.id, call.argument(1), usage);
  return Answer{};
}

// Go's monitor thread sleeps 20 us at a time while any other works or is held back, and needs two looks to act. After
// those its naps grow. The C library sleeps by another call.
Outcome sleep_for(const Call& call) {
  constexpr int kFreeNaps = 2, kMostDoublings = 5;
  core::Duration time = read_duration(call.thread.id, call.argument(0));
  if (time <= core::Duration::us(20) && ++call.thread.naps > kFreeNaps)
    time = time * (std::int64_t{4} << std::min(call.thread.naps - kFreeNaps - 1, kMostDoublings - 1));
  return wait_for_time(call, time, call.argument(1));
}

Outcome sleep_by_clock(const Call& call) {
  const core::Duration time = read_duration(call.thread.id, call.argument(2));
  if ((call.argument(1) & TIMER_ABSTIME) != 0)
    return Wait{.what = SleepWait{}, .until = call.machine.clock.when(call.number(0), time)};
  return wait_for_time(call, time, call.argument(3));
}

// The others go first.
Outcome yield_processor(const Call& call) {
  call.machine.clock.spend(core::Duration::us(1));
  return Wait{.until = call.machine.clock.now()};
}

}  // namespace tools::program
