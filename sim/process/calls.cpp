#if defined(__linux__) && defined(__x86_64__)
#include "sim/process/calls.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>

namespace tools::program {
namespace {

constexpr std::size_t kHighestCall = 512;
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
  if (wait.on_timeout) wait.on_timeout();
  if (wait.at_end == Resume::make_call) return MakeCall{};
  return Answer{wait.answer};
}

CallTable::CallTable() : handlers_(kHighestCall) {
  for (const auto& part : {time_calls(), timer_calls(), file_calls(), path_calls(), lookup_calls(), futex_calls(),
                           process_calls(), machine_calls()})
    for (const CallHandler& one : part) handlers_.at(static_cast<std::size_t>(one.number)) = one;
}

const CallHandler* CallTable::find(std::uint64_t number) const {
  return number < handlers_.size() && handlers_[number].handle != nullptr ? &handlers_[number] : nullptr;
}

std::vector<long> CallTable::numbers() const {
  std::vector<long> all;
  for (const CallHandler& one : handlers_)
    if (one.handle != nullptr && std::ranges::count(lookup_calls(), one.number, &CallHandler::number) == 0)
      all.push_back(one.number);
  return all;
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

}  // namespace tools::program
#endif
