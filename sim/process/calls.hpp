// The system calls that wait, tell the time, give randomness or reach other threads. A thread stops at each, and the
// host decides. All others run at full speed. One file for each matter: time_calls.cpp, file_calls.cpp and so on.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <variant>
#include <vector>

#include "core/base/time.hpp"
#include "sim/process/machine.hpp"
#include "sim/process/threads.hpp"

namespace tools::program {

// What becomes of a call, besides Wait:
struct MakeCall {};  // the kernel makes it, with the arguments as they are now, and returns at once
struct CallMade {};  // the kernel has made it already
struct Answer {      // it is skipped
  long value = 0;    // its result, or -errno
};
using Outcome = std::variant<MakeCall, CallMade, Answer, Wait>;

struct Call {
  Machine& machine;
  Thread& thread;

  [[nodiscard]] Process& process() const { return *thread.process; }
  [[nodiscard]] RegisterValue& argument(int index) const {
    Registers& r = thread.call;
    const std::array<RegisterValue*, 6> all = {&r.rdi, &r.rsi, &r.rdx, &r.r10, &r.r8, &r.r9};
    return *all[static_cast<std::size_t>(index)];
  }
  [[nodiscard]] int number(int index) const { return static_cast<int>(argument(index)); }
  void change_to(long call) const { thread.call.orig_rax = static_cast<std::uint64_t>(call); }
};

struct CallHandler {
  long number;  // of the system call: SYS_read
  Outcome (*handle)(const Call& call);
  bool takes_time = true;
};
// For calls whose number depends on the machine, as when a runtime searches its libraries: they must not move the
// clock.
constexpr CallHandler timeless(long number, Outcome (*handle)(const Call& call)) {
  return {number, handle, false};
}
// As if the kernel were too old for the call. Programs have a fallback.
Outcome refuse(const Call& call);
// For a call that has found nothing and must not wait. It takes time all the same, so that a program that looks again
// and again gets on. `wait`: how it ends, then or once there is something.
Outcome end_in_vain(const Call& call, Wait wait);

// A runtime looks up thousands of files as it starts. So the host sees such calls only from when they can matter: when
// the process has learned its id or changes a file of its own, or the program has printed something.
bool must_watch_lookups(const Call& call);
// From now on lookup_calls() stop the process. The present call is made again afterwards.
Outcome watch_lookups(const Call& call);

// For a call that changes the file whose descriptor is its first argument.
Outcome change_file(const Call& call);

std::span<const CallHandler> time_calls();
std::span<const CallHandler> timer_calls();
std::span<const CallHandler> file_calls();
std::span<const CallHandler> path_calls();
std::span<const CallHandler> lookup_calls();
std::span<const CallHandler> futex_calls();
std::span<const CallHandler> process_calls();
std::span<const CallHandler> machine_calls();

class CallTable {
 public:
  CallTable();

  [[nodiscard]] const CallHandler* find(std::uint64_t number) const;
  [[nodiscard]] std::vector<long> numbers() const;  // of the calls that stop a thread from its start

 private:
  std::vector<CallHandler> handlers_;  // by number; without a function where there is none
};

// A timespec in the program's memory; forever() if there is none, or it is longer than a century.
core::Duration read_duration(pid_t thread, Address from);
void write_duration(pid_t thread, Address to, core::Duration value);
core::Instant after(core::Instant now, core::Duration time);  // never() after forever()

// A file of a process, for the host; empty if it is not open.
Descriptor copy_file(const Process& process, int number);

}  // namespace tools::program
