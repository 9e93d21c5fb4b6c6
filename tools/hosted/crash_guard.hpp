// Calls code of a user's that may crash or never return. Mostly the call is then abandoned, and the run goes on. If
// this process may be damaged, it saves the scenario and ends with exit code 1.
#pragma once

#include <csignal>
#include <ctime>
#include <memory>
#include <optional>
#include <string>

namespace tools {

// It is made beforehand, since a signal handler can only write it.
struct FatalReport {
  std::string path, scenario;
  std::string advice;  // follows the cause
};

// One for each run, in its thread.
class CrashGuard {
 public:
  struct Crash {
    std::string what;  // a clause that follows a node's name
    bool is_endless;
  };

  explicit CrashGuard(FatalReport report);
  ~CrashGuard();
  CrashGuard(const CrashGuard&) = delete;
  CrashGuard& operator=(const CrashGuard&) = delete;

  // `object`: any address in the user's shared object.
  template <class Work>
  std::optional<Crash> call(const void* object, Work work) {
    return call(
        object, [](void* own) { (*static_cast<Work*>(own))(); }, &work);
  }

 private:
  static std::optional<Crash> call(const void* object, void (*work)(void*), void* argument);

  std::unique_ptr<char[]> stack_;  // for the handlers, since the thread's own may have overflowed
  stack_t outer_stack_{};
  timer_t timer_{};
};

}  // namespace tools
