#include "sim/process/kernel/calls.hpp"

#include <sys/syscall.h>
#include <sys/uio.h>

#include <algorithm>
#include <cerrno>

namespace tools::program {
namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kCentury = 100LL * 365 * 86'400;  // seconds

}  // namespace

Outcome refuse(const Call&) {
  return Answer{-ENOSYS};
}

Outcome end_in_vain(const Call& call, Wait wait) {
  VirtualClock& clock = call.machine.clock;
  const core::Duration time = call.machine.idle.after_poll();
  wait.until = clock.now() + time;
  if (!clock.allows(time)) return wait;
  clock.spend(time);
  if (wait.at_end == Resume::make_call) return MakeCall{};
  return Answer{wait.answer};
}

core::Duration read_duration(pid_t thread, Address from) {
  if (from == 0) return core::Duration::forever();
  const auto [seconds, rest] = read_value<std::array<std::int64_t, 2>>(thread, from);
  return seconds > kCentury ? core::Duration::forever() : core::Duration{seconds * kSecond + rest};
}

void write_duration(pid_t thread, Address to, core::Duration value) {
  write_value(thread, to, std::array<std::int64_t, 2>{value.ns / kSecond, value.ns % kSecond});
}

core::Instant after(core::Instant now, core::Duration time) {
  return time >= core::Duration::forever() ? core::Instant::never() : now + time;
}

Descriptor copy_file(const Process& process, int number) {
  return Descriptor(static_cast<int>(syscall(SYS_pidfd_getfd, process.handle.get(), number, 0)));
}

void after_call(const Call& call, std::function<void(long result)> step) {
  call.thread.on_return = [first = std::move(call.thread.on_return), second = std::move(step)](long result) {
    if (first) first(result);
    second(result);
  };
}

long make_now(const Call& call) {
  write_registers(call.thread.id, call.thread.call);
  return run_to_call_end(call.thread.id) ? static_cast<long>(read_registers(call.thread.id).rax) : -ESRCH;
}

std::vector<MemoryPart> memory_of(const Call& call) {
  constexpr std::array<long, 6> kInParts = {SYS_readv, SYS_writev, SYS_preadv, SYS_preadv2, SYS_pwritev, SYS_pwritev2};
  if (std::ranges::find(kInParts, call.which()) == kInParts.end()) return {{call.argument(1), call.argument(2)}};
  return read_parts(call.thread.id, call.argument(1), call.argument(2));
}

std::vector<MemoryPart> read_parts(pid_t thread, Address list, std::size_t count) {
  static_assert(sizeof(MemoryPart) == sizeof(iovec));
  std::vector<MemoryPart> parts(std::min<std::size_t>(count, UIO_MAXIOV));
  read_memory(thread, list, parts.data(), parts.size() * sizeof(iovec));
  return parts;
}

std::size_t size_of(const std::vector<MemoryPart>& parts) {
  std::size_t size = 0;
  for (const MemoryPart& part : parts) size += std::min<std::size_t>(part.size, INT32_MAX);
  return size;
}

}  // namespace tools::program
