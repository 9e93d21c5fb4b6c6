// What all processes of one program share, as if they had a machine to themselves.
#pragma once

#include <linux/filter.h>

#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include "core/base/rng.hpp"
#include "core/base/time.hpp"
#include "sim/check/names.hpp"
#include "sim/process/kernel/file_times.hpp"
#include "sim/process/kernel/layers.hpp"
#include "sim/process/kernel/shared_memory.hpp"
#include "sim/process/kernel/streams.hpp"
#include "sim/process/kernel/thread_order.hpp"
#include "sim/process/kernel/threads.hpp"
#include "sim/process/kernel/timers.hpp"
#include "sim/process/tracee/virtual_clock.hpp"

namespace tools::program {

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

struct Machine {
  std::string name;
  core::Rng random;
  VirtualClock clock;
  Streams streams;
  ThreadTable threads;
  Timers timers;
  IdleBackoff idle;
  FileTimes file_times;
  ThreadOrder order;
  SharedMemory shared_memory{};
  std::vector<std::string> warnings{};  // sentences for the program's author
  bool signals_sent = false;            // a waiting thread may have to take one
  bool files_closed = false;            // since a layer has last looked
  Layers layers{};
  std::map<FileKey, std::shared_ptr<File>> files{};  // those that the host has made
  std::span<const sock_filter> lookup_filter{};      // see watch_lookups()
  bool on_terminal = false;                          // see ProgramOptions
  bool woken = false;                                // by a layer: a waiting thread may be able to go on

  [[nodiscard]] bool is_server() const { return layers.view != nullptr; }

  // Until its first line a program starts its runtime, and has no requests that could race.
  [[nodiscard]] bool switches_threads() const {
    return order.is_random() && threads.all().size() > 1 && (on_terminal || streams.has_printed());
  }

  // `what` follows the name: "connects to the network". Each is kept once, with its first time.
  void warn(const std::string& what) {
    constexpr std::size_t kMostWarnings = 20;
    if (warnings.size() == kMostWarnings) return;
    const std::string sentence = name + " " + what;
    if (std::none_of(warnings.begin(), warnings.end(), [&](const auto& one) { return one.starts_with(sentence); }))
      warnings.push_back(sentence + " (first at " + sim::in_seconds(clock.now()) + ")");
  }
};

}  // namespace tools::program
