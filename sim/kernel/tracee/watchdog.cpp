#include "sim/kernel/tracee/watchdog.hpp"

#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>
#include <sstream>
#include <string>
#include <utility>

#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {
namespace {

using namespace std::chrono_literals;

constexpr auto kTick = 50ms, kTickAgain = 4ms;
constexpr auto kMaxWaiting = 2000ms;
constexpr auto kMaxAgain = 50ms;  // once the run is not repeatable anyway

// How long it has computed, and how long it has waited for a processor to do so.
std::pair<std::chrono::nanoseconds, std::chrono::nanoseconds> times_of(pid_t thread) {
  long long computed = 0, ready = 0;
  std::istringstream{read_proc(thread, "schedstat")} >> computed >> ready;
  return {std::chrono::nanoseconds{computed}, std::chrono::nanoseconds{ready}};
}

std::uint64_t resident_bytes(pid_t thread) {
  std::uint64_t all = 0, resident = 0;
  std::istringstream{read_proc(thread, "statm")} >> all >> resident;
  return resident * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
}

bool sleeps(pid_t thread) {
  const std::string line = read_proc(thread, "stat");
  const std::size_t name_end = line.rfind(") ");
  return name_end != std::string::npos && line.substr(name_end + 2, 1) == "S";
}

}  // namespace

Watchdog::Watchdog() : loop_thread_([this](const std::stop_token& stop) { loop(stop); }) {}

void Watchdog::watch(pid_t process, pid_t thread, std::chrono::milliseconds patience) {
  patience_ms_.store(patience.count(), std::memory_order_relaxed);
  process_.store(process, std::memory_order_relaxed);
  run_.fetch_add(1, std::memory_order_relaxed);
  thread_.store(thread, std::memory_order_relaxed);
}

void Watchdog::loop(const std::stop_token& stop) {
  sigset_t all{};  // signals of the host are not for this thread
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, nullptr);
  Observation last;
  std::unique_lock lock(mutex_);
  while (!wake_.wait_for(lock, stop, looks_often_ ? kTickAgain : kTick, [&] { return stop.stop_requested(); })) {
    const pid_t process = process_.load(), thread = thread_.load();
    if (thread != 0 && most_memory != 0 && resident_bytes(thread) > most_memory) {
      killed_ = process;
      syscall(SYS_tgkill, process, thread, SIGKILL);
    }
    const Reason reason = check(thread, last);
    if (reason == Reason::none) continue;
    reason_ = reason;
    stopped_run_ = last.run;
    last = {};
    syscall(SYS_tgkill, process, thread, SIGSTOP);
  }
}

Watchdog::Reason Watchdog::check(pid_t thread, Observation& last) const {
  const std::uint64_t run = run_.load();
  if (thread == 0) return Reason::none;
  const auto [computed, ready] = times_of(thread);
  if (run != last.run || last.computed < 0ns) {
    last = {run, computed, ready, Clock::now()};
    return Reason::none;
  }
  const std::chrono::nanoseconds computing = computed - last.computed;
  if (computing >= std::chrono::milliseconds{patience_ms_}) return Reason::computes;
  const std::chrono::nanoseconds waiting = Clock::now() - last.since - computing - (ready - last.ready);
  const bool waits = waiting >= (stopped_before_ ? kMaxAgain : kMaxWaiting) && computing < waiting / 20;
  return waits && sleeps(thread) ? Reason::waits : Reason::none;
}

}  // namespace tools::program
