#include "sim/kernel/state/calls.hpp"

#include <sys/ptrace.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <algorithm>
#include <cerrno>

#include "sim/kernel/state/signals.hpp"

namespace tools::program {
namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kCentury = 100LL * 365 * 86'400;  // seconds

using Parts = std::vector<MemoryPart>;

// Calls `move(address, place in the range, size)` for each piece of a range of the parts. False: one has failed.
bool for_range(const Parts& parts, std::size_t skip, std::size_t count, const auto& move) {
  std::size_t done = 0;
  for (const MemoryPart& part : parts) {
    const std::size_t skipped = std::min(skip, part.size), size = std::min(part.size - skipped, count - done);
    if (!move(part.at + skipped, done, size)) return false;
    skip -= skipped, done += size;
  }
  return true;
}

}  // namespace

void Call::change_to(long call, const std::array<RegisterValue, Roles::kArguments>& arguments) const {
  change_to(call);
  for (std::size_t i = 0; i < arguments.size(); ++i) argument(static_cast<int>(i)) = arguments[i];
}

void Call::warn(const std::string& what, bool grave) const {
  machine.warnings->add({what, grave, {machine.name}, thread.name(), machine.clock.now()});
}

Outcome refuse(const Call& call) {
  const bool always_tried = call.which() == SYS_rseq;  // by the C library
  if (!always_tried) call.program().refused.insert(call.thread.row->name);
  return Answer{-ENOSYS};
}

Outcome for_stranger(const Call& call) {
  return call.machine.is_server() ? Outcome{Answer{-ESRCH}} : MakeCall{};
}

Outcome end_in_vain(const Call& call, Wait wait) {
  VirtualClock& clock = call.machine.clock;
  const core::Duration time = call.program().idle.after_poll();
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

core::Instant read_deadline(const Call& call, int clock, Address from) {
  if (from == 0) return core::Instant::never();
  const auto [seconds, rest] = read_value<std::array<std::int64_t, 2>>(call.thread.id, from);
  if (seconds >= INT64_MAX / kSecond - kCentury / 4) return core::Instant::never();
  return after({}, core::Duration{seconds * kSecond + rest} - call.machine.clock.start_of(clock));
}

timeval in_whole_ticks(const timeval& timeout) {
  constexpr std::int64_t kTick = 4'000, kMillion = 1'000'000;
  if (timeout.tv_sec < 0) return {};
  const std::int64_t us = (timeout.tv_usec + kTick - 1) / kTick * kTick;
  return {std::min(timeout.tv_sec, kCentury) + us / kMillion, us % kMillion};
}

Wait with_socket_timeout(const Call& call, Wait wait, const timeval& timeout) {
  if (timeout.tv_sec == 0 && timeout.tv_usec == 0) return wait;
  const auto [seconds, us] = in_whole_ticks(timeout);
  wait.until = after(call.thread.began, core::Duration::s(seconds) + core::Duration::us(us));
  wait.restarts = false;
  return wait;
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

long attempt(const Call& call) {
  const long result = make_now(call);
  const pid_t id = call.thread.id;
  const std::uint64_t blocked = blocked_signals(id);
  block_signals(id, UINT64_MAX);
  write_registers(id, before_call(call.thread.stopped));
  for (int status = 0; status >> 16 != PTRACE_EVENT_SECCOMP;)
    if (ptrace(PTRACE_CONT, id, nullptr, nullptr) != 0 || !wait_for_stop(id, &status)) return -ESRCH;
  block_signals(id, blocked);
  return result;
}

std::vector<MemoryPart> memory_of(const Call& call) {
  if (call.which() == SYS_sendmsg || call.which() == SYS_recvmsg) {
    const auto header = read_value<msghdr>(call.thread.id, call.argument(1));
    return read_parts(call.thread.id, reinterpret_cast<Address>(header.msg_iov), header.msg_iovlen);
  }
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

bool scatter(const Call& call, const Parts& parts, std::string_view bytes) {
  return for_range(parts, call.thread.transferred, bytes.size(), [&](Address to, std::size_t at, std::size_t size) {
    return write_memory(call.thread.id, to, bytes.data() + at, size);
  });
}

bool gather(const Call& call, const Parts& parts, std::string& bytes) {
  return for_range(parts, call.thread.transferred, bytes.size(), [&](Address from, std::size_t at, std::size_t size) {
    return read_memory(call.thread.id, from, bytes.data() + at, size);
  });
}

}  // namespace tools::program
