// Timers: see timers.hpp.
#include <poll.h>
#include <sys/syscall.h>
#include <sys/time.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <ctime>
#include <utility>

#include "sim/process/calls/handlers.hpp"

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
  timer.interval = read_duration(call.thread.id, from);
  if (time.ns == 0)
    timer.due = core::Instant::never();
  else
    timer.due = absolute ? call.machine.clock.when(timer.clock, time) : after(call.machine.clock.now(), time);
}

// `which`: ITIMER_REAL and so on. Processor time passes as the clock does, so the three differ only in their signals.
Timer& interval_timer(const Call& call, int which) {
  Timer* const known = call.machine.timers.find(call.process(), Kind::interval, which);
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

}  // namespace

// The program gets an eventfd: both are read as the number of times that something happened.
Outcome create_timer_file(const Call& call) {
  const int clock = call.number(0);
  call.change_to(SYS_eventfd2);
  call.argument(0) = 0;
  const int number = static_cast<int>(make_now(call));
  if (number >= 0)
    call.machine.timers.add({.process = &call.process(),
                             .kind = Kind::descriptor,
                             .number = number,
                             .clock = clock,
                             .file = copy_file(call.process(), number)});
  return CallMade{};
}

Outcome set_timer_file(const Call& call) {
  Timer* const timer = call.machine.timers.find(call.process(), Kind::descriptor, call.number(0));
  if (timer == nullptr) return Answer{-EINVAL};
  pollfd file{timer->file.get(), POLLIN, 0};
  std::uint64_t expired = 0;  // what had expired before counts no more
  if (poll(&file, 1, 0) > 0 && read(file.fd, &expired, sizeof expired) < 0) return Answer{-EINVAL};
  write_timer(call, *timer, call.argument(3));
  set_timer(call, *timer, call.argument(2), (call.argument(1) & TIMER_ABSTIME) != 0);
  return Answer{};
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
  Timer* const timer = call.machine.timers.find(call.process(), Kind::posix, call.number(0));
  if (timer == nullptr) return Answer{-EINVAL};
  write_timer(call, *timer, call.argument(3));
  set_timer(call, *timer, call.argument(2), (call.argument(1) & TIMER_ABSTIME) != 0);
  return Answer{};
}

Outcome read_timer(const Call& call) {
  const Kind kind = call.which() == SYS_timer_gettime ? Kind::posix : Kind::descriptor;
  const Timer* const timer = call.machine.timers.find(call.process(), kind, call.number(0));
  if (timer == nullptr) return Answer{-EINVAL};
  write_timer(call, *timer, call.argument(1));
  return Answer{};
}

Outcome delete_timer(const Call& call) {
  call.machine.timers.remove(call.process(), Kind::posix, call.number(0));
  return Answer{};
}

Outcome count_overruns(const Call&) {
  return Answer{};
}

Outcome set_interval_timer(const Call& call) {
  Timer& timer = interval_timer(call, call.number(0));
  write_interval_timer(call, timer, call.argument(2));
  const auto value = read_value<std::array<std::int64_t, 4>>(call.thread.id, call.argument(1));
  const core::Duration time = from_timeval(value.data() + 2);
  timer.interval = from_timeval(value.data());
  timer.due = time.ns == 0 ? core::Instant::never() : call.machine.clock.now() + time;
  return Answer{};
}

Outcome read_interval_timer(const Call& call) {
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

}  // namespace tools::program
