// flock(), and fcntl() with its record locks. The real kernel holds the locks, but no call waits there.
#include <fcntl.h>
#include <sys/file.h>

#include "sim/process/calls/handlers.hpp"

namespace tools::program {
namespace {

using RecordLock = struct flock;

const Process* holder_of(const Call& call) {
  auto lock = read_value<RecordLock>(call.thread.id, call.argument(2));
  write_value(call.thread.id, VirtualClock::scratch(), lock);
  call.argument(1) = F_GETLK;
  call.argument(2) = VirtualClock::scratch();
  attempt(call);
  lock = read_value<RecordLock>(call.thread.id, VirtualClock::scratch());
  return call.machine.threads.find_real_process(lock.l_pid);
}

const Process* awaited_holder(const Machine& machine, const Process* waiter) {
  for (Thread* const one : machine.threads.waiting())
    if (const auto* const wait = one->awaits<RetryWait>(); wait != nullptr && one->process == waiter)
      return wait->holder;
  return nullptr;
}

bool closes_cycle(const Call& call, const Process* holder) {
  constexpr int kLongest = 10;  // as in Linux
  for (int i = 0; i < kLongest && holder != nullptr && holder != &call.process(); ++i)
    holder = awaited_holder(call.machine, holder);
  return holder == &call.process();
}

Outcome wait_for_record(const Call& call) {
  const bool of_process = call.number(1) == F_SETLKW;
  call.argument(1) = of_process ? F_SETLK : F_OFD_SETLK;
  if (const long result = attempt(call); result != -EAGAIN) return Answer{result};
  const Process* const holder = of_process ? holder_of(call) : nullptr;
  if (closes_cycle(call, holder)) return Answer{-EDEADLK};
  return retry({"a lock", holder});
}

Outcome test_record(const Call& call) {
  if (make_now(call) != 0) return CallMade{};
  auto lock = read_value<RecordLock>(call.thread.id, call.argument(2));
  if (lock.l_type != F_UNLCK) lock.l_pid = call.machine.threads.shown_id_of(lock.l_pid);
  answer_with(call, 2, lock);
  return CallMade{};
}

// Who gets SIGIO. For a group, that is its leader.
Outcome set_owner(const Call& call) {
  if (call.number(2) == 0) return MakeCall{};
  const Process* const owner = call.machine.threads.find_process(std::abs(call.number(2)));
  if (owner == nullptr) return for_stranger(call);
  call.argument(2) = static_cast<RegisterValue>(owner->id);
  return MakeCall{};
}

Outcome set_owner_by_kind(const Call& call) {
  auto owner = read_value<f_owner_ex>(call.thread.id, call.argument(2));
  const Thread* const thread = call.machine.threads.find_shown(owner.pid);
  if (thread == nullptr) return owner.pid == 0 ? MakeCall{} : for_stranger(call);
  owner.pid = thread->id;
  call.lend(2, bytes_of(owner));
  return MakeCall{};
}

Outcome tell_owner(const Call& call) {
  f_owner_ex owner{};
  if (fcntl(file_of(call).file.get(), F_GETOWN_EX, &owner) != 0) return MakeCall{};
  if (const Thread* const thread = call.machine.threads.find(owner.pid)) owner.pid = thread->shown_id;
  return call.number(1) == F_GETOWN ? Answer{owner.pid} : answer_with(call, 2, owner);
}

}  // namespace

// The lock belongs to the open file, so the host can take it.
Outcome lock_file(const Call& call) {
  if (flock(file_of(call).file.get(), call.number(1) | LOCK_NB) == 0) return Answer{};
  if (errno != EWOULDBLOCK || (call.number(1) & LOCK_NB) != 0) return Answer{-errno};
  return retry({"a lock"});
}

Outcome control_descriptor(const Call& call) {
  switch (call.number(1)) {
    case F_SETLKW:
    case F_OFD_SETLKW:
      return wait_for_record(call);
    case F_GETLK:
    case F_OFD_GETLK:
      return test_record(call);
    case F_SETOWN:
      return set_owner(call);
    case F_SETOWN_EX:
      return set_owner_by_kind(call);
    case F_GETOWN:
    case F_GETOWN_EX:
      return tell_owner(call);
    default:
      return MakeCall{};
  }
}

}  // namespace tools::program
