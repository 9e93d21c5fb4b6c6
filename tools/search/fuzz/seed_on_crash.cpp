#include "tools/search/fuzz/seed_on_crash.hpp"

#include <unistd.h>

#include <array>
#include <csignal>
#include <exception>
#include <mutex>
#include <string>
#include <tuple>
#include <vector>

namespace tools {
namespace {

constexpr std::array kFatalSignals{SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT};

std::array<struct sigaction, NSIG> outer_actions;  // the default, or that of a sanitizer
thread_local std::string crash_note;               // made beforehand, since a signal handler can only write it

void print_crash_note() {
  std::ignore = write(STDERR_FILENO, crash_note.data(), crash_note.size());
}

// A faulty instruction is executed again, and then meets the outer action. A signal that was sent is sent again.
void on_fatal_signal(int signal, siginfo_t* info, void* /*context*/) {
  print_crash_note();
  sigaction(signal, &outer_actions[static_cast<std::size_t>(signal)], nullptr);
  if (info->si_code <= 0) std::ignore = raise(signal);
}

void catch_fatal_signals() {
  static std::mutex mutex;
  const std::scoped_lock lock{mutex};
  struct sigaction action {};
  sigaction(kFatalSignals.front(), nullptr, &action);
  if (action.sa_sigaction == on_fatal_signal) return;
  action = {};
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  action.sa_sigaction = on_fatal_signal;
  for (const int signal : kFatalSignals) sigaction(signal, &action, &outer_actions[static_cast<std::size_t>(signal)]);
}

// For the handler, since the thread's own stack may have overflowed.
class SignalStack {
 public:
  SignalStack() {
    const stack_t own{.ss_sp = bytes_.data(), .ss_flags = 0, .ss_size = bytes_.size()};
    sigaltstack(&own, &outer_);
  }
  ~SignalStack() { sigaltstack(&outer_, nullptr); }
  SignalStack(const SignalStack&) = delete;
  SignalStack& operator=(const SignalStack&) = delete;

 private:
  static constexpr std::size_t kBytes = std::size_t{256} << 10;  // enough for the report of a sanitizer

  std::vector<char> bytes_ = std::vector<char>(kBytes);
  stack_t outer_{};
};

}  // namespace

SeedOnCrash::SeedOnCrash(std::uint64_t seed) {
  catch_fatal_signals();
  thread_local const SignalStack stack;
  const std::string number = std::to_string(seed);
  crash_note = "\nbellwether: internal error in the run with seed " + number +
               ", please report it; without --learn, `--seed " + number + " --runs 1` repeats it\n";
}

SeedOnCrash::~SeedOnCrash() {
  if (std::uncaught_exceptions() > 0) print_crash_note();
  crash_note.clear();
}

}  // namespace tools
