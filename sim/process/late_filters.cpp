// Calls that stop a process only from when they can matter. It gets a further filter then.
#if defined(__linux__) && defined(__x86_64__)
#include <linux/seccomp.h>
#include <sys/syscall.h>

#include <filesystem>

#include "sim/process/call_filter.hpp"
#include "sim/process/calls.hpp"

namespace tools::program {
namespace {

// The present call is made again afterwards.
Outcome add_filter(const Call& call, const std::vector<long>& numbers) {
  constexpr Address kCallInstruction = 2;  // bytes
  const std::vector<sock_filter> filter = make_added_filter(numbers);
  const std::string_view code{reinterpret_cast<const char*>(filter.data()), filter.size() * sizeof(sock_filter)};
  const std::array<Address, 2> program{filter.size(), call.machine.clock.lend(3, code)};  // a sock_fprog
  call.change_to(SYS_seccomp);
  call.argument(0) = SECCOMP_SET_MODE_FILTER;
  call.argument(1) = SECCOMP_FILTER_FLAG_TSYNC;
  call.argument(2) = call.machine.clock.lend(2, {reinterpret_cast<const char*>(program.data()), sizeof program});
  call.thread.on_return = [&thread = call.thread](long /*result*/) {
    Registers again = thread.stopped;
    again.rax = again.orig_rax, again.rip -= kCallInstruction;
    write_registers(thread.id, again);
  };
  return MakeCall{};
}

}  // namespace

bool must_watch_lookups(const Call& call) {
  if (call.process().lookups_seen) return false;
  if (!call.machine.layers.empty() || call.machine.streams.has_printed()) return true;
  if (call.thread.call.orig_rax != SYS_getpid) return false;
  // Every shell asks for its id, and version managers start dozens of them before the program.
  const std::filesystem::path program = std::filesystem::path{proc_link(call, "exe")}.filename();
  return program != "bash" && program != "dash";
}

Outcome watch_lookups(const Call& call) {
  std::vector<long> numbers;
  for (const CallHandler& one : lookup_calls()) numbers.push_back(one.number);
  call.process().lookups_seen = true;
  return add_filter(call, numbers);
}

bool must_watch_log(const Call& call) {
  return !call.process().log_seen && call.machine.layers.empty() && call.machine.switches_threads();
}

Outcome watch_log(const Call& call) {
  call.process().log_seen = true;
  return add_filter(call, {SYS_write, SYS_writev});
}

}  // namespace tools::program
#endif
