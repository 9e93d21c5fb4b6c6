#include "sim/process/kernel/timers.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "sim/process/kernel/signals.hpp"

namespace tools::program {
namespace {

void expire(const Timer& timer) {
  if (timer.file) {
    const std::uint64_t once = 1;
    if (write(timer.file.get(), &once, sizeof once) < 0) return;  // the program has never read it
  } else if (timer.signal != 0 && !timer.process->ended) {
    siginfo_t info{};
    info.si_signo = timer.signal;
    info.si_code = SI_TIMER;
    info.si_timerid = timer.number;
    info.si_value.sival_ptr = reinterpret_cast<void*>(timer.value);
    const pid_t thread = timer.thread != 0 ? timer.thread : preferred_thread(*timer.process, timer.signal);
    if (thread != 0)
      syscall(SYS_rt_tgsigqueueinfo, timer.process->id, thread, timer.signal, &info);
    else
      syscall(SYS_rt_sigqueueinfo, timer.process->id, timer.signal, &info);
  }
}

}  // namespace

Timer& Timers::add(Timer timer) {
  remove(*timer.process, timer.kind, timer.number);
  return timers_.emplace_back(std::move(timer));
}

void Timers::remove(const Process& process, Timer::Kind kind, int number) {
  std::erase_if(timers_,
                [&](const Timer& one) { return one.process == &process && one.kind == kind && one.number == number; });
}

Timer* Timers::find(const Process& process, Timer::Kind kind, int number) {
  for (Timer& one : timers_)
    if (one.process == &process && one.kind == kind && one.number == number) return &one;
  return nullptr;
}

core::Instant Timers::next_due() const {
  core::Instant next = core::Instant::never();
  for (const Timer& one : timers_) next = std::min(next, one.due);
  return next;
}

bool Timers::fire(core::Instant now, bool& signals_sent) {
  bool fired = false;
  for (Timer& one : timers_) {
    if (one.due > now) continue;
    expire(one);
    fired = true;
    signals_sent = signals_sent || !one.file;
    const std::int64_t interval = one.interval.ns;  // what it has slept through counts once
    one.due = interval > 0 ? one.due + one.interval * ((now - one.due).ns / interval + 1) : core::Instant::never();
  }
  return fired;
}

}  // namespace tools::program
