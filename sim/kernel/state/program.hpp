// One command that was started on a machine, with all the processes that descend from it.
#pragma once

#include <algorithm>
#include <set>
#include <string_view>

#include "core/base/rng.hpp"
#include "sim/kernel/state/streams.hpp"

namespace tools::program {

struct Process;

// A program that looks for input again and again, or at the clock, would never get through a quiet second if each look
// took no time. So each takes longer than the last, until there is input or output.
class IdleBackoff {
 public:
  core::Duration after_clock() { return next(core::Duration::ms(1)); }
  core::Duration after_poll() { return next(core::Duration::ms(4)); }  // input ends it earlier
  void reset() { looks_ = 0; }

 private:
  core::Duration next(core::Duration most) {
    const core::Duration time = std::min(core::Duration::us(std::int64_t{1} << looks_), most);
    if (time < most) ++looks_;
    return time;
  }

  int looks_ = 0;
};

struct Program {
  Program(core::Rng numbers, bool terminal) : random{numbers}, on_terminal{terminal} {}

  core::Rng random;
  bool on_terminal;  // see ProgramOptions
  Streams streams;
  IdleBackoff idle;
  // All others end with it. To the real kernel they stay in its process group, by which the host waits for them.
  const Process* first = nullptr;
  std::size_t threads = 0;
  bool has_run = false;                   // since its output was taken
  std::set<std::string_view> refused;     // names of system calls
  std::string crash_place;                // of the last instruction that has failed with a fatal signal
  std::vector<std::string> crash_frames;  // at the last signal that has killed a process for its own fault
  std::string excess;                     // for which the host has stopped it: "took more than 100 MB of memory"

  // Until its first line a program starts its runtime, and has no requests that could race.
  [[nodiscard]] bool can_race() const { return threads > 1 && (on_terminal || streams.has_printed()); }
};

}  // namespace tools::program
