// The kernel of one node, from its start to its crash: what all its processes share.
#pragma once

#include <linux/filter.h>

#include <deque>
#include <list>
#include <span>
#include <string>

#include "sim/kernel/state/async_request.hpp"
#include "sim/kernel/state/debugger.hpp"
#include "sim/kernel/state/file_times.hpp"
#include "sim/kernel/state/layers.hpp"
#include "sim/kernel/state/program.hpp"
#include "sim/kernel/state/thread_order.hpp"
#include "sim/kernel/state/threads.hpp"
#include "sim/kernel/state/timers.hpp"
#include "sim/kernel/state/warnings.hpp"
#include "sim/kernel/tracee/virtual_clock.hpp"

namespace tools::program {

constexpr unsigned kUserId = 1000;  // and group, of all processes of a server

struct Machine {
  std::string name;
  VirtualClock clock;
  ThreadTable threads;
  std::shared_ptr<FileTimes> file_times;
  ThreadOrder order;
  std::shared_ptr<Warnings> warnings;
  Layers layers;
  std::span<const sock_filter> lookup_filter;  // see watch_lookups()
  std::uint64_t boot = 0;                      // see Boot
  LineTrigger* line_trigger = nullptr;
  Debugger* debugger = nullptr;
  std::list<Program> programs{};
  std::list<Program> past_programs{};  // without streams; processes that have ended refer to them
  Timers timers{};
  std::multimap<core::Instant, AsyncRequest> async_requests{};  // by when they are due
  std::map<FileKey, std::shared_ptr<File>> files{};             // those that the host has made
  // Counts all that may have ended a wait for a file, a child or a signal. Until it grows, no wait is looked at again.
  std::uint64_t changes = 0;
  std::uint64_t runs = 0;          // of any thread, which may have written to memory
  bool signals_sent = false;       // a waiting thread may have to take one
  bool files_closed = false;       // since a layer has last looked
  bool has_fifo = false;           // a process has made one
  bool had_second_thread = false;  // or process
  bool woken = false;              // by a layer: a waiting thread may be able to go on

  [[nodiscard]] bool is_server() const { return layers.sockets != nullptr; }
  [[nodiscard]] uid_t user() const { return is_server() ? kUserId : getuid(); }
  [[nodiscard]] bool switches_threads() const {
    return order.is_random() && std::ranges::any_of(programs, &Program::can_race);
  }
};

}  // namespace tools::program
