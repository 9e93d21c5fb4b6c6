// The timers of a program: timer_create(), setitimer(), alarm() and timerfd. The host sends their signals, and writes
// to their descriptors.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/time.hpp"
#include "sim/kernel/state/threads.hpp"

namespace tools::program {

class TimerFile;

struct Timer {
  enum class Kind : std::uint8_t { posix, interval, descriptor };

  Process* process = nullptr;  // null for a descriptor
  Kind kind = Kind::posix;
  int number = 0;           // the program's name for it
  int clock = 0;            // that absolute times refer to
  int signal = 0;           // 0: none
  pid_t thread = 0;         // that gets the signal; 0: any
  std::uint64_t value = 0;  // that comes with the signal
  std::weak_ptr<TimerFile> file{};
  core::Instant due = core::Instant::never();
  core::Duration interval{};     // 0: once
  std::int64_t expirations = 0;  // since its signal was last taken
  int overruns = 0;              // of that signal
};

class Timers {
 public:
  Timer& add(Timer timer);
  void remove(const Process& process, Timer::Kind kind, int number);
  void remove_all(const Process& process, Timer::Kind kind);
  [[nodiscard]] Timer* find(const Process* process, Timer::Kind kind, int number);
  // The signal of this POSIX timer is taken. Returns its overruns.
  int on_signal_taken(int number);
  [[nodiscard]] int next_number() { return next_number_++; }

  [[nodiscard]] core::Instant next_due() const;
  [[nodiscard]] std::vector<Timer>& all() { return timers_; }

 private:
  std::vector<Timer> timers_;
  int next_number_ = 0;
};

}  // namespace tools::program
