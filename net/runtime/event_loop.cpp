#include "net/runtime/event_loop.hpp"

#include <sched.h>

#include <chrono>
#include <thread>

namespace net {
namespace {

using Steady = std::chrono::steady_clock;

constexpr std::chrono::microseconds kPollFor{200};
// Who sleeps gets its core back as soon as a message comes; who yields waits until the other's time slice is over.
constexpr std::chrono::microseconds kLongYield{1'000};
constexpr std::chrono::seconds kPauseAfterLongYield{1};

// Then whoever has the next message needs this core to send it.
bool has_one_core() {
  cpu_set_t cores{};
  return sched_getaffinity(0, sizeof cores, &cores) == 0 && CPU_COUNT(&cores) == 1;
}

// Runs handlers until none has come for a while. False: other work has taken the core.
bool poll_while_busy(boost::asio::io_context& io) {
  for (Steady::time_point last = Steady::now(); !io.stopped();) {
    const bool any = io.poll() > 0;
    const Steady::time_point now = Steady::now();
    if (any) last = now;
    if (now - last > kPollFor) break;
    std::this_thread::yield();
    if (Steady::now() - now > kLongYield) return false;
  }
  return true;
}

}  // namespace

void run_event_loop(boost::asio::io_context& io) {
  if (has_one_core()) return void(io.run());
  Steady::time_point no_polling_until;
  while (!io.stopped()) {
    const Steady::time_point idle_since = Steady::now();
    io.run_one();
    const Steady::time_point woken = Steady::now();
    io.poll();
    if (woken - idle_since < kPollFor && woken >= no_polling_until && !poll_while_busy(io))
      no_polling_until = Steady::now() + kPauseAfterLongYield;
  }
}

}  // namespace net
