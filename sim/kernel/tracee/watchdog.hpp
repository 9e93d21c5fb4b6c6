// Stops a thread that runs on and on without a system call that the host sees. Since the host sleeps meanwhile, this is
// the task of a thread of its own. It also kills a process that takes too much memory.
#pragma once

#include <sys/types.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <stop_token>
#include <thread>

namespace tools::program {

class Watchdog {
 public:
  enum class Reason { none, computes, waits };  // waits: in the kernel, for something that the host does not simulate

  static inline std::atomic<std::uint64_t> most_memory = 0;  // resident bytes of a process; 0: any

  Watchdog();

  // It runs now, and may take so much processor time: the machine may be busy.
  void watch(pid_t process, pid_t thread, std::chrono::milliseconds patience);
  void rest() { thread_.store(0, std::memory_order_relaxed); }
  // Why it has stopped the thread by SIGSTOP, if it has.
  Reason take_reason() { return stopped_run_ == run_ ? reason_.exchange(Reason::none) : Reason::none; }
  void look_often() { looks_often_ = true; }
  // A stop has made the run unrepeatable, so the next ones may come sooner.
  void hurry() { stopped_before_ = looks_often_ = true; }
  [[nodiscard]] bool has_killed(pid_t process) const { return killed_ == process; }

 private:
  using Clock = std::chrono::steady_clock;
  struct Observation {
    std::uint64_t run = 0;
    std::chrono::nanoseconds computed{-1}, ready{};  // ready: it waited for a processor
    Clock::time_point since;
  };

  void loop(const std::stop_token& stop);
  [[nodiscard]] Reason check(pid_t thread, Observation& last) const;

  std::atomic<pid_t> process_ = 0, thread_ = 0, killed_ = 0;
  std::atomic<std::int64_t> patience_ms_ = 0;
  std::atomic<std::uint64_t> run_ = 0, stopped_run_ = 0;  // counts calls of watch()
  std::atomic<Reason> reason_ = Reason::none;
  std::atomic<bool> stopped_before_ = false, looks_often_ = false;
  std::mutex mutex_;
  std::condition_variable_any wake_;
  std::jthread loop_thread_;  // the last member: it uses the others
};

}  // namespace tools::program
