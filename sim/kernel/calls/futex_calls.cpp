// Futexes: what locks, condition variables and pthread_join() of all languages are made of.
#include <linux/futex.h>
#include <sys/syscall.h>

#include <cerrno>
#include <climits>
#include <ctime>
#include <string>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/tracee/memory_map.hpp"

namespace tools::program {
namespace {

constexpr std::uint32_t kAnyBit = ~0U;
constexpr int kLockByClock = 13;  // FUTEX_LOCK_PI2, which older headers lack

// The file and the offset; "" in private memory.
std::string shared_place(pid_t thread, Address address) {
  for (const Mapping& one : read_mappings(thread))
    if (one.begin <= address && address < one.end && one.rights[3] == 's')
      return one.device + " " + one.inode + " " + std::to_string(one.offset + address - one.begin);
  return "";
}

struct FutexCall {
  explicit FutexCall(const Call& from)
      : call(from),
        operation(from.number(1) & FUTEX_CMD_MASK),
        shared((from.number(1) & FUTEX_PRIVATE_FLAG) == 0),
        value(static_cast<std::uint32_t>(from.argument(2))) {}

  [[nodiscard]] std::uint32_t current() const { return read_value<std::uint32_t>(call.thread.id, call.argument(0)); }
  [[nodiscard]] bool matches(const Thread& waiter, const FutexWait& wait, Address address) const {
    constexpr Address kPage = 4096;
    if (wait.shared != shared) return false;
    if (wait.address == address && waiter.process == &call.process()) return true;
    if (!shared || wait.address % kPage != address % kPage) return false;
    const std::string place = shared_place(call.thread.id, address);
    return !place.empty() && place == shared_place(waiter.id, wait.address);
  }

  const Call& call;
  int operation;
  bool shared;
  std::uint32_t value;
};

Outcome wait_for_wake(const FutexCall& futex, std::uint32_t bits) {
  const Call& call = futex.call;
  if (futex.current() != futex.value) return Answer{-EAGAIN};
  const Address timeout = call.argument(3);
  const bool by_date = (call.number(1) & FUTEX_CLOCK_REALTIME) != 0;
  const core::Instant until = futex.operation == FUTEX_WAIT
                                  ? after(call.machine.clock.now(), read_duration(call.thread.id, timeout))
                                  : read_deadline(call, by_date ? CLOCK_REALTIME : CLOCK_MONOTONIC, timeout);
  if (until <= call.machine.clock.now()) return Answer{-ETIMEDOUT};
  return Wait{.what = FutexWait{futex.shared, call.argument(0), futex.value, bits},
              .until = until,
              .answer = -ETIMEDOUT,
              .when_ready = Resume::answer};
}

// Wakes up to `most` threads that wait there, in the order in which they came. Returns their number.
long wake(const FutexCall& futex, Address address, std::int64_t most, std::uint32_t bits) {
  long count = 0;
  const std::vector<Thread*> waiting = futex.call.machine.threads.waiting();
  for (Thread* const one : waiting) {
    if (count >= most) break;
    const auto* const wait = one->awaits<FutexWait>();
    if (!wait || !futex.matches(*one, *wait, address) || (wait->bits & bits) == 0) continue;
    futex.call.machine.threads.wake(*one, one->wait->when_ready);
    ++count;
  }
  return count;
}

// Wakes some, and lets others wait at a second futex.
Outcome requeue(const FutexCall& futex) {
  const Call& call = futex.call;
  if (futex.operation == FUTEX_CMP_REQUEUE && futex.current() != static_cast<std::uint32_t>(call.argument(5)))
    return Answer{-EAGAIN};
  long count = wake(futex, call.argument(0), call.number(2), kAnyBit);
  std::int64_t most = call.number(3);
  for (Thread* const one : call.machine.threads.waiting()) {
    auto* const wait = one->awaits<FutexWait>();
    if (!wait || !futex.matches(*one, *wait, call.argument(0)) || most-- <= 0) continue;
    wait->address = call.argument(4);
    wait->value = read_value<std::uint32_t>(call.thread.id, wait->address);
    ++count;
  }
  return Answer{count};
}

// Changes the second futex, wakes at the first, and at the second if its old value compares as asked.
Outcome wake_and_change(const FutexCall& futex) {
  const Call& call = futex.call;
  const auto code = static_cast<std::uint32_t>(call.argument(5));
  const auto signed_field = [&](int shift) { return static_cast<std::int32_t>(code << shift) >> 20; };
  std::int32_t operand = signed_field(8);
  if ((code >> 28 & FUTEX_OP_OPARG_SHIFT) != 0) operand = static_cast<std::int32_t>(1U << (operand & 31));
  const std::int32_t compared = signed_field(20), old = read_value<std::int32_t>(call.thread.id, call.argument(4));
  const std::array<std::int32_t, 5> changed = {operand, old + operand, old | operand, old & ~operand, old ^ operand};
  const std::array<bool, 6> holds = {old == compared, old != compared,  (old < compared),
                                     old <= compared, (old > compared), old >= compared};
  const std::size_t change = code >> 28 & 7, comparison = code >> 24 & 15;
  if (change >= changed.size() || comparison >= holds.size()) return Answer{-ENOSYS};
  write_value(call.thread.id, call.argument(4), changed[change]);
  long count = wake(futex, call.argument(0), call.number(2), kAnyBit);
  if (holds[comparison]) count += wake(futex, call.argument(4), call.number(3), kAnyBit);
  return Answer{count};
}

// Threads have no priorities to inherit here, so it is a plain lock that holds its owner's id.
Outcome lock_with_priority(const FutexCall& futex) {
  const Call& call = futex.call;
  const std::uint32_t word = futex.current() | FUTEX_WAITERS, own = static_cast<std::uint32_t>(call.thread.shown_id);
  if ((word & FUTEX_TID_MASK) == 0) return answer_with(call, 0, word | own);
  if ((word & FUTEX_TID_MASK) == own) return Answer{-EDEADLK};
  if (futex.operation == FUTEX_TRYLOCK_PI) return Answer{-EAGAIN};
  answer_with(call, 0, word);
  const bool by_date = futex.operation == FUTEX_LOCK_PI || (call.number(1) & FUTEX_CLOCK_REALTIME) != 0;
  return Wait{.what = FutexWait{futex.shared, call.argument(0), word},
              .until = read_deadline(call, by_date ? CLOCK_REALTIME : CLOCK_MONOTONIC, call.argument(3)),
              .answer = -ETIMEDOUT,
              .when_ready = Resume::handle_again,
              .interruptible = false};
}

Outcome unlock_with_priority(const FutexCall& futex) {
  if (std::cmp_not_equal(futex.current() & FUTEX_TID_MASK, futex.call.thread.shown_id)) return Answer{-EPERM};
  wake(futex, futex.call.argument(0), INT_MAX, kAnyBit);
  return answer_with(futex.call, 0, std::uint32_t{0});
}

}  // namespace

Outcome use_futex(const Call& call) {
  const FutexCall futex(call);
  const auto bits = static_cast<std::uint32_t>(call.argument(5));
  switch (futex.operation) {
    case FUTEX_WAIT:
      return wait_for_wake(futex, kAnyBit);
    case FUTEX_WAIT_BITSET:
      return wait_for_wake(futex, bits);
    case FUTEX_WAKE:
      return Answer{wake(futex, call.argument(0), call.number(2), kAnyBit)};
    case FUTEX_WAKE_BITSET:
      return Answer{wake(futex, call.argument(0), call.number(2), bits)};
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE:
      return requeue(futex);
    case FUTEX_WAKE_OP:
      return wake_and_change(futex);
    case FUTEX_LOCK_PI:
    case kLockByClock:
    case FUTEX_TRYLOCK_PI:
      return lock_with_priority(futex);
    case FUTEX_UNLOCK_PI:
      return unlock_with_priority(futex);
    default:
      call.warn("uses futex operation " + std::to_string(futex.operation) +
                ", which is not simulated and fails with ENOSYS");
      return Answer{-ENOSYS};
  }
}

}  // namespace tools::program
