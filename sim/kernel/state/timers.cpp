#include "sim/kernel/state/timers.hpp"

#include <algorithm>
#include <utility>

namespace tools::program {

Timer& Timers::add(Timer timer) {
  std::erase_if(timers_, [](const Timer& one) { return one.kind == Timer::Kind::descriptor && one.file.expired(); });
  return timers_.emplace_back(std::move(timer));
}

void Timers::remove(const Process& process, Timer::Kind kind, int number) {
  std::erase_if(timers_,
                [&](const Timer& one) { return one.process == &process && one.kind == kind && one.number == number; });
}

Timer* Timers::find(const Process* process, Timer::Kind kind, int number) {
  for (Timer& one : timers_)
    if (one.process == process && one.kind == kind && one.number == number) return &one;
  return nullptr;
}

int Timers::on_signal_taken(int number) {
  for (Timer& one : timers_) {
    if (one.kind != Timer::Kind::posix || one.number != number) continue;
    one.overruns = static_cast<int>(std::clamp<std::int64_t>(one.expirations - 1, 0, INT32_MAX));
    one.expirations = 0;
    return one.overruns;
  }
  return 0;
}

core::Instant Timers::next_due() const {
  core::Instant next = core::Instant::never();
  for (const Timer& one : timers_) next = std::min(next, one.due);
  return next;
}

void Timers::remove_all(const Process& process, Timer::Kind kind) {
  std::erase_if(timers_, [&](const Timer& one) { return one.process == &process && one.kind == kind; });
}

}  // namespace tools::program
