// Clocks and sleeps.
#include <sys/resource.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <ctime>

#include "sim/kernel/calls/handlers.hpp"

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

bool counts_processor_time(int clock) {
  return clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
}

// The virtual time for which a thread or process has run. No value: there is none with the id in this clock's number.
std::optional<core::Duration> processor_time(const Call& call, int clock) {
  constexpr int kOfThread = 4;
  call.thread.charge(call.machine.clock.now());
  const pid_t id = clock < 0 ? ~(clock >> 3) : 0;
  const Thread* const thread = id == 0 ? &call.thread : call.machine.threads.find_shown(id);
  if (thread == nullptr) return std::nullopt;
  return (clock < 0 ? (clock & kOfThread) != 0 : clock == CLOCK_THREAD_CPUTIME_ID) ? thread->used
                                                                                   : thread->process->used;
}

std::optional<core::Duration> time_by(const Call& call, int clock) {
  if (clock > CLOCK_BOOTTIME_ALARM && clock != CLOCK_TAI) return std::nullopt;
  const core::Duration time = look_at(call, clock);
  return counts_processor_time(clock) ? processor_time(call, clock) : time;
}

}  // namespace

Outcome read_clock(const Call& call) {
  const std::optional<core::Duration> time = time_by(call, call.number(0));
  if (!time) return Answer{-EINVAL};
  write_duration(call.thread.id, call.argument(1), *time);
  return Answer{};
}

Outcome clock_resolution(const Call& call) {
  if (!time_by(call, call.number(0))) return Answer{-EINVAL};
  write_duration(call.thread.id, call.argument(1), core::Duration{1});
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

Outcome read_processor_ticks(const Call& call) {
  constexpr std::int64_t kTick = 10'000'000;  // ns
  const std::int64_t own = processor_time(call, CLOCK_PROCESS_CPUTIME_ID)->ns / kTick;
  if (call.argument(0) != 0)
    answer_with(call, 0, std::array<std::int64_t, 4>{own, 0, call.process().used_by_children.ns / kTick});
  return Answer{look_at(call, CLOCK_MONOTONIC).ns / kTick};
}

rusage usage_of(core::Duration used) {
  rusage usage{};
  usage.ru_utime = {used.ns / 1'000'000'000, used.ns / 1'000 % 1'000'000};
  return usage;
}

Outcome read_usage(const Call& call) {
  const int who = call.number(0);
  if (who == RUSAGE_CHILDREN) return answer_with(call, 1, usage_of(call.process().used_by_children));
  if (who != RUSAGE_SELF && who != RUSAGE_THREAD) return Answer{-EINVAL};
  return answer_with(
      call, 1,
      usage_of(*processor_time(call, who == RUSAGE_SELF ? CLOCK_PROCESS_CPUTIME_ID : CLOCK_THREAD_CPUTIME_ID)));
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
  if ((call.argument(1) & TIMER_ABSTIME) != 0)
    return Wait{.what = SleepWait{}, .until = read_deadline(call, call.number(0), call.argument(2))};
  return wait_for_time(call, read_duration(call.thread.id, call.argument(2)), call.argument(3));
}

// The others go first.
Outcome yield_processor(const Call& call) {
  call.machine.clock.spend(core::Duration::us(1));
  return Wait{.until = call.machine.clock.now()};
}

}  // namespace tools::program
