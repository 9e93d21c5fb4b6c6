// The system calls that wait, tell the time, give randomness or reach other threads. A thread stops at each, and the
// host decides. All others run at full speed. One file for each matter: time_calls.cpp, file_calls.cpp and so on.
#pragma once

#include <poll.h>

#include <array>
#include <cstdint>
#include <span>
#include <variant>
#include <vector>

#include "core/base/time.hpp"
#include "sim/process/kernel/machine.hpp"
#include "sim/process/kernel/threads.hpp"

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
  [[nodiscard]] long which() const { return static_cast<long>(thread.call.orig_rax); }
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

// Simulates more of the machine: a disk, sockets. It sees its calls before the handlers above do.
class CallLayer {
 public:
  virtual ~CallLayer() = default;
  [[nodiscard]] virtual std::vector<long> numbers() const = 0;
  [[nodiscard]] virtual bool takes_time() const { return false; }  // for calls that have no handler
  // No value: the call goes on to the next layer, with its arguments as they are now.
  virtual std::optional<Outcome> on_call(const Call& call) = 0;
  // Sets `revents` if it simulates this file, which is a descriptor of the host.
  virtual bool poll(pollfd& /*file*/, const struct stat& /*about*/) { return false; }
};

class CallTable {
 public:
  explicit CallTable(const std::vector<CallLayer*>& layers);  // REQUIRES: they outlive the table
  [[nodiscard]] Outcome handle(const Call& call) const;

  [[nodiscard]] const CallHandler* find(std::uint64_t number) const;
  [[nodiscard]] std::vector<long> numbers() const;  // of the calls that stop a thread from its start

 private:
  std::vector<CallHandler> handlers_;            // by number; without a function where there is none
  std::vector<std::vector<CallLayer*>> layers_;  // by number
};

// A timespec in the program's memory; forever() if there is none, or it is longer than a century.
core::Duration read_duration(pid_t thread, Address from);
void write_duration(pid_t thread, Address to, core::Duration value);
core::Instant after(core::Instant now, core::Duration time);  // never() after forever()

// A file of a process, for the host; empty if it is not open.
Descriptor copy_file(const Process& process, int number);

// The same with its status. Pipes, sockets and the like are kept until the process closes them, which saves the host
// three system calls at most stops.
SharedFile file_at(Process& process, int number);
// For calls that close the descriptors from `first` to `last`.
Outcome close_files(const Call& call, unsigned first, unsigned last);

// The file whose descriptor is the first argument. It stays open while the call is handled.
const OpenFile& file_of(const Call& call);

// Adds something to do when the call has its result.
void after_call(const Call& call, std::function<void(long result)> step);

// Lets the kernel make the call as it is now, and returns its result. The outcome is then CallMade.
long make_now(const Call& call);

struct MemoryPart {
  Address at;
  std::size_t size;
};

// The memory that read(), write() and their relatives use.
std::vector<MemoryPart> memory_of(const Call& call);
std::vector<MemoryPart> read_parts(pid_t thread, Address list, std::size_t count);  // of iovec
std::size_t size_of(const std::vector<MemoryPart>& parts);

// Which arguments name a file: a descriptor, a path, or a path that counts from a descriptor.
struct Named {
  int descriptor = -1, path = -1;
};
constexpr Named kByDescriptor{0, -1}, kByPath{-1, 0}, kByBoth{0, 1};

// The whole path of the file, without "." and "..". `path`: the argument's text.
std::string whole_path(const Call& call, Named named, std::string path);
// The same. Also makes the argument one that the kernel understands.
std::string resolve(const Call& call, Named named);
std::string proc_link(const Call& call, const std::string& name);  // where /proc/self/NAME leads

}  // namespace tools::program
