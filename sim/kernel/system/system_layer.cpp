#include "sim/kernel/system/system_layer.hpp"

#include <sys/sysinfo.h>
#include <sys/timex.h>
#include <sys/utsname.h>

#include <cerrno>

#include "sim/kernel/system/fixed_files.hpp"

namespace tools::program {

std::optional<Outcome> forbid(const Call& call) {
  call.program().refused.insert(call.thread.row->name);
  return Answer{-EPERM};
}

std::optional<Outcome> succeed(const Call& /*call*/) {
  return Answer{};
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

// adjtimex(): the clock counts as synchronised, and cannot be set.
std::optional<Outcome> read_clock_state(const Call& call) {
  const int argument = call.roles().find(Role::pointer);
  const auto modes = read_value<unsigned>(call.thread.id, call.argument(argument));
  if (modes != 0 && modes != ADJ_OFFSET_SS_READ) return forbid(call);
  const std::int64_t us = call.machine.clock.date().ns / 1'000;
  timex state{};
  state.time = {us / 1'000'000, us % 1'000'000};
  state.precision = 1;
  state.tick = 10'000;
  return answer_with(call, argument, state);
}

}  // namespace tools::program
