// A system call at which a thread has stopped, and what its handlers share.
#pragma once

#include <poll.h>

#include <array>
#include <cerrno>
#include <cstdint>
#include <span>
#include <variant>
#include <vector>

#include "core/base/time.hpp"
#include "sim/kernel/state/machine.hpp"
#include "sim/kernel/state/threads.hpp"

namespace tools::program {

struct Call {
  Machine& machine;
  Thread& thread;

  [[nodiscard]] Process& process() const { return *thread.process; }
  [[nodiscard]] Program& program() const { return *thread.process->program; }
  [[nodiscard]] RegisterValue& argument(int index) const {
    Registers& r = thread.call;
    const std::array<RegisterValue*, 6> all = {&r.rdi, &r.rsi, &r.rdx, &r.r10, &r.r8, &r.r9};
    return *all[static_cast<std::size_t>(index)];
  }
  [[nodiscard]] int number(int index) const { return static_cast<int>(argument(index)); }
  // 0 if it has no such argument.
  [[nodiscard]] int number(Role role) const { return roles().find(role) < 0 ? 0 : number(roles().find(role)); }
  [[nodiscard]] const Roles& roles() const { return thread.row->roles; }
  [[nodiscard]] const Layers& layers() const { return machine.layers; }
  [[nodiscard]] long which() const { return static_cast<long>(thread.call.orig_rax); }
  void change_to(long call) const { thread.call.orig_rax = static_cast<std::uint64_t>(call); }
  void change_to(long call, const std::array<RegisterValue, Roles::kArguments>& arguments) const;
  // The argument points to a copy of these bytes: see VirtualClock::lend().
  void lend(int index, std::string_view bytes) const { argument(index) = machine.clock.lend(index, bytes); }

  // See Warning.
  void warn(const std::string& what, bool grave = false) const;
  void warn_gravely(const std::string& what) const { warn(what, true); }
};

// As if the kernel were too old for the call. Programs have a fallback.
Outcome refuse(const Call& call);
// For a call that names a process that is not of this machine. A server must not reach those of the real one.
Outcome for_stranger(const Call& call);
// For a call that has found nothing and must not wait. It takes time all the same, so that a program that looks again
// and again gets on. `wait`: how it ends, then or once there is something.
Outcome end_in_vain(const Call& call, Wait wait);

// Writes the call's result to where this argument points.
Answer answer_with(const Call& call, int argument, const auto& value) {
  return {write_value(call.thread.id, call.argument(argument), value) ? 0 : -EFAULT};
}

// A timespec in the program's memory; forever() if there is none, or it is longer than a century.
core::Duration read_duration(pid_t thread, Address from);
// When `clock` will show such a timespec; never() if there is none.
core::Instant read_deadline(const Call& call, int clock, Address from);
// Linux keeps a socket's timeout in ticks, rounded up. Here a tick is 4 ms, as with CONFIG_HZ=250.
timeval in_whole_ticks(const timeval& timeout);
// A timeout of 0 is none, and a negative one is over at once.
Wait with_socket_timeout(const Call& call, Wait wait, const timeval& timeout);
void write_duration(pid_t thread, Address to, core::Duration value);
core::Instant after(core::Instant now, core::Duration time);  // never() after forever()

// A file of a process, for the host; empty if it is not open.
Descriptor copy_file(const Process& process, int number);

// Adds something to do when the call has its result.
void after_call(const Call& call, std::function<void(long result)> step);

// Lets the kernel make the call as it is now, and returns its result. The outcome is then CallMade.
long make_now(const Call& call);
// The same, but then the thread is at the begin of its own call again: any outcome can follow.
long attempt(const Call& call);
// Of a call that the host has just made itself.
inline Answer result_in_host(long result) {
  return {result < 0 ? -errno : result};
}

struct MemoryPart {
  Address at;
  std::size_t size;
};

// The memory that read(), write() and their relatives use.
std::vector<MemoryPart> memory_of(const Call& call);
std::vector<MemoryPart> read_parts(pid_t thread, Address list, std::size_t count);  // of iovec
std::size_t size_of(const std::vector<MemoryPart>& parts);
// These copy to and from the parts, after the bytes that the call has transferred already.
bool scatter(const Call& call, const std::vector<MemoryPart>& parts, std::string_view bytes);
bool gather(const Call& call, const std::vector<MemoryPart>& parts, std::string& bytes);

}  // namespace tools::program
