// Calls code of a user's that may crash or never return. Mostly the call is then abandoned, and the run goes on. If
// this process may be damaged, it saves the scenario and ends with exit code 1.
#pragma once

#include <csignal>
#include <ctime>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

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

// For functions that the user's code calls.
bool is_in_guarded_call();
// The node's own code catches what its handlers throw, so the stack is noted beforehand.
void note_throw();
// After the call: a line for each frame. "": nothing was thrown.
std::string place_of_last_throw();
// The call will count as crashed, for the first such reason. `what`: a clause that follows a node's name.
// Outside a call, this ends the process.
void complain(std::string what);
// REQUIRES: complain() was called. `show`: the complaint does not tell where the node was.
enum class ShowPlace : bool { no, yes };
[[noreturn]] void abandon_call(ShowPlace show);

// While it lives, the simulator does work of its own for the user's code. The call is not abandoned meanwhile, and the
// time does not count.
class OutsideCall {
 public:
  OutsideCall();
  ~OutsideCall();
  OutsideCall(const OutsideCall&) = delete;
  OutsideCall& operator=(const OutsideCall&) = delete;

 private:
  bool was_in_call_;
};

// A file that gets what a sanitizer prints. If that ends the process, the file's text is shown.
int sanitizer_output();
bool is_sanitizer_runtime(std::string_view library);

}  // namespace tools
