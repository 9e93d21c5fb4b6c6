#include "tools/base/interrupt.hpp"

#include <atomic>
#include <chrono>
#include <csignal>
#include <optional>

namespace tools {
namespace {

// Global, because a signal handler has no argument for it.
std::atomic<bool> asked{false};
// Of a TimeLimit. It must reach the same places as the signal.
thread_local std::optional<std::chrono::steady_clock::time_point> thread_ends_at;
thread_local bool thread_finishes = false;

}  // namespace

std::vector<int> ending_signals() {
  struct sigaction hangup {};
  sigaction(SIGHUP, nullptr, &hangup);
  if (hangup.sa_handler == SIG_IGN) return {SIGINT, SIGTERM};
  return {SIGINT, SIGTERM, SIGHUP};
}

void catch_interrupts() {
  struct sigaction action {};
  action.sa_handler = [](int) { asked.store(true, std::memory_order_relaxed); };
  action.sa_flags = SA_RESTART;
  for (const int signal : ending_signals()) sigaction(signal, &action, nullptr);
}

bool interrupted() {
  return (asked.load(std::memory_order_relaxed) && !thread_finishes) ||
         (thread_ends_at && std::chrono::steady_clock::now() >= *thread_ends_at);
}

Uninterrupted::Uninterrupted() {
  thread_finishes = true;
}

Uninterrupted::~Uninterrupted() {
  thread_finishes = false;
}

TimeLimit::TimeLimit(core::Duration real_time) {
  thread_ends_at = std::chrono::steady_clock::now() + std::chrono::nanoseconds{real_time.ns};
}

TimeLimit::~TimeLimit() {
  thread_ends_at.reset();
}

}  // namespace tools
