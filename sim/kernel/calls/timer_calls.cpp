// Timers: see timers.hpp.
#include <sys/syscall.h>
#include <sys/time.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <ctime>
#include <utility>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/files/timer_file.hpp"
#include "sim/kernel/state/signal_sending.hpp"
#include "sim/kernel/state/signals.hpp"

namespace tools::program {
namespace {

using Kind = Timer::Kind;

core::Duration time_left(const Call& call, const Timer& timer) {
  if (timer.due == core::Instant::never()) return {};
  return std::max(timer.due - call.machine.clock.now(), core::Duration{1});
}

// `to`: an itimerspec, or null.
void write_timer(const Call& call, const Timer& timer, Address to) {
  if (to == 0) return;
  write_duration(call.thread.id, to, timer.interval);
  write_duration(call.thread.id, to + sizeof(timespec), time_left(call, timer));
}

// `from`: an itimerspec.
void set_timer(const Call& call, Timer& timer, Address from, bool absolute) {
  const core::Duration time = read_duration(call.thread.id, from + sizeof(timespec));
  timer.overruns = 0;
  timer.expirations = std::min<std::int64_t>(timer.expirations, 1);
  timer.interval = read_duration(call.thread.id, from);
  if (time.ns == 0)
    timer.due = core::Instant::never();
  else
    timer.due =
        absolute ? read_deadline(call, timer.clock, from + sizeof(timespec)) : after(call.machine.clock.now(), time);
}

// `which`: ITIMER_REAL and so on. All three follow the clock, and differ only in their signals.
Timer& interval_timer(const Call& call, int which) {
  Timer* const known = call.machine.timers.find(&call.process(), Kind::interval, which);
  if (known != nullptr) return *known;
  const int signal = which == ITIMER_REAL ? SIGALRM : which == ITIMER_VIRTUAL ? SIGVTALRM : SIGPROF;
  return call.machine.timers.add(
      {.process = &call.process(), .kind = Kind::interval, .number = which, .signal = signal});
}

core::Duration from_timeval(const std::int64_t* value) {
  return core::Duration::us(value[0] * 1'000'000 + value[1]);
}

void write_interval_timer(const Call& call, const Timer& timer, Address to) {
  const std::int64_t left = time_left(call, timer).ns / 1'000, interval = timer.interval.ns / 1'000;
  const std::array<std::int64_t, 4> value = {interval / 1'000'000, interval % 1'000'000, left / 1'000'000,
                                             left % 1'000'000};
  if (to != 0) write_value(call.thread.id, to, value);
}

// By the first argument.
Timer* timer_of(const Call& call) {
  if (call.roles()[0] != Role::descriptor)
    return call.machine.timers.find(&call.process(), Kind::posix, call.number(0));
  const auto* const file = file_as<TimerFile>(call);
  return file != nullptr ? call.machine.timers.find(nullptr, Kind::descriptor, file->number()) : nullptr;
}

bool has_pending_signal(const Machine& machine, const Timer& timer) {
  if (timer.expirations == 0 || timer.signal <= 0 || timer.signal >= NSIG) return false;
  return std::ranges::any_of(machine.threads.all(), [&](const auto& one) {
    return one->process == timer.process && (pending_signals(one->id) >> (timer.signal - 1) & 1) != 0;
  });
}

void expire(Machine& machine, Timer& timer, std::int64_t times) {
  if (timer.kind == Kind::descriptor) {
    if (const auto file = timer.file.lock(); file && !file->is_closed()) return file->expire(times);
    timer.interval = {};
    return;
  }
  if (timer.kind == Kind::posix && has_pending_signal(machine, timer)) {
    timer.expirations += times;
    return;
  }
  timer.expirations = times;
  siginfo_t info{};
  info.si_signo = timer.signal;
  info.si_code = timer.kind == Kind::posix ? SI_TIMER : SI_KERNEL;
  info.si_timerid = timer.kind == Kind::posix ? timer.number : 0;
  info.si_value.sival_ptr = reinterpret_cast<void*>(timer.value);
  send_signal(machine, *timer.process, info, machine.threads.find_shown(timer.thread));
}

}  // namespace

Outcome create_timer_file(const Call& call) {
  const auto file = std::make_shared<TimerFile>(call.machine.timers.next_number());
  call.machine.timers.add({.kind = Kind::descriptor, .number = file->number(), .clock = call.number(0), .file = file});
  return HostFile::give(call, file);
}

Outcome set_timer_file(const Call& call) {
  auto* const file = file_as<TimerFile>(call);
  if (file == nullptr) return wrong_file(call);
  file->reset();
  return set_posix_timer(call);
}

Outcome create_timer(const Call& call) {
  Timer timer{.process = &call.process(), .number = call.machine.timers.next_number(), .clock = call.number(0)};
  timer.signal = SIGALRM;
  timer.value = static_cast<std::uint64_t>(timer.number);
  if (call.argument(1) != 0) {
    const auto event = read_value<sigevent>(call.thread.id, call.argument(1));
    timer.signal = event.sigev_notify == SIGEV_NONE ? 0 : event.sigev_signo;
    timer.value = reinterpret_cast<std::uint64_t>(event.sigev_value.sival_ptr);
    if ((event.sigev_notify & SIGEV_THREAD_ID) != 0) timer.thread = event._sigev_un._tid;
  }
  write_value(call.thread.id, call.argument(2), timer.number);
  call.machine.timers.add(std::move(timer));
  return Answer{};
}

Outcome set_posix_timer(const Call& call) {
  Timer* const timer = timer_of(call);
  if (timer == nullptr) return Answer{-EINVAL};
  write_timer(call, *timer, call.argument(3));
  set_timer(call, *timer, call.argument(2), (call.argument(1) & TIMER_ABSTIME) != 0);
  return Answer{};
}

Outcome read_timer(const Call& call) {
  const Timer* const timer = timer_of(call);
  if (timer == nullptr) return Answer{-EINVAL};
  write_timer(call, *timer, call.argument(1));
  return Answer{};
}

Outcome delete_timer(const Call& call) {
  call.machine.timers.remove(call.process(), Kind::posix, call.number(0));
  return Answer{};
}

Outcome count_overruns(const Call& call) {
  const Timer* const timer = timer_of(call);
  return Answer{timer != nullptr ? timer->overruns : -EINVAL};
}

Outcome set_interval_timer(const Call& call) {
  if (static_cast<unsigned>(call.number(0)) > ITIMER_PROF) return Answer{-EINVAL};
  Timer& timer = interval_timer(call, call.number(0));
  write_interval_timer(call, timer, call.argument(2));
  const auto value = read_value<std::array<std::int64_t, 4>>(call.thread.id, call.argument(1));
  if (std::ranges::min(value) < 0) return Answer{-EINVAL};
  const core::Duration time = from_timeval(value.data() + 2);
  timer.interval = from_timeval(value.data());
  timer.due = time.ns == 0 ? core::Instant::never() : call.machine.clock.now() + time;
  return Answer{};
}

Outcome read_interval_timer(const Call& call) {
  if (static_cast<unsigned>(call.number(0)) > ITIMER_PROF) return Answer{-EINVAL};
  write_interval_timer(call, interval_timer(call, call.number(0)), call.argument(1));
  return Answer{};
}

Outcome set_alarm(const Call& call) {
  Timer& timer = interval_timer(call, ITIMER_REAL);
  const std::int64_t left = (time_left(call, timer).ns + 999'999'999) / 1'000'000'000;
  const auto seconds = static_cast<std::int64_t>(static_cast<std::uint32_t>(call.argument(0)));
  timer.interval = {};
  timer.due = seconds == 0 ? core::Instant::never() : call.machine.clock.now() + core::Duration::s(seconds);
  return Answer{left};
}

void fire_timers(Machine& machine) {
  const core::Instant now = machine.clock.now();
  for (Timer& one : machine.timers.all()) {
    if (one.due > now) continue;
    const std::int64_t times = one.interval.ns > 0 ? (now - one.due).ns / one.interval.ns + 1 : 1;
    expire(machine, one, times);
    ++machine.changes;
    one.due = one.interval.ns > 0 ? after(one.due, one.interval * times) : core::Instant::never();
  }
}

}  // namespace tools::program
