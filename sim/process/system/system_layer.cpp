#include "sim/process/system/system_layer.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include <cerrno>

#include "sim/process/system/fixed_files.hpp"

namespace tools::program {

std::optional<Outcome> forbid(const Call& call) {
  call.program().refused.insert(call.thread.row->name);
  return Answer{-EPERM};
}

std::optional<Outcome> succeed(const Call& /*call*/) {
  return Answer{};
}

std::optional<Outcome> user_id(const Call& /*call*/) {
  return Answer{kUserId};
}

std::optional<Outcome> name_machine(const Call& call) {
  utsname name{"Linux", "", "6.1.0", "#1", "x86_64", "(none)"};
  call.machine.name.copy(name.nodename, sizeof name.nodename - 1);
  return answer_with(call, 0, name);
}

std::optional<Outcome> describe_machine(const Call& call) {
  struct sysinfo about {};
  about.uptime = uptime_of(call);
  about.totalram = kMemory;
  about.freeram = kFreeMemory;
  about.mem_unit = about.procs = 1;
  return answer_with(call, 0, about);
}

std::optional<Outcome> three_ids(const Call& call) {
  for (const int argument : {0, 1, 2}) answer_with(call, argument, kUserId);
  return Answer{};
}

std::optional<Outcome> limit_files(const Call& call) {
  const bool both = call.which() == SYS_prlimit64;
  if (call.number(both ? 1 : 0) != RLIMIT_NOFILE) return std::nullopt;
  if (call.which() != SYS_setrlimit) answer_with(call, both ? 3 : 1, rlimit{kOpenFiles, kOpenFiles});
  return Answer{};
}

std::optional<Outcome> share_with_machine(const Call& call) {
  call.warn("uses System V IPC, which is that of the real machine and outlives a crash; configure it to use mmap");
  return std::nullopt;
}

// A sleep may always last longer. Go's monitor thread sleeps 20 us at a time, which would be half of all stops. The C
// library sleeps by another call.
std::optional<Outcome> sleep_coarsely(const Call& call) {
  constexpr core::Duration kLeast = core::Duration::ms(1);
  if (read_duration(call.thread.id, call.argument(0)) >= kLeast) return std::nullopt;
  return Wait{.until = call.machine.clock.now() + kLeast, .interruptible = false};
}

// Servers that spin for a while before they wait would yield a hundred times.
std::optional<Outcome> yield_coarsely(const Call& call) {
  return Wait{.until = call.machine.clock.now() + core::Duration::us(50), .interruptible = false};
}

}  // namespace tools::program
