// flock(), and fcntl() with its record locks. The real kernel holds the locks, but no call waits there.
#include <fcntl.h>
#include <sys/file.h>
#include <sys/syscall.h>

#include "sim/kernel/calls/handlers.hpp"

namespace tools::program {
namespace {

using RecordLock = struct flock;

// The lock that keeps the call from getting its own.
RecordLock blocker_of(const Call& call, bool of_process) {
  write_value(call.thread.id, VirtualClock::scratch(), read_value<RecordLock>(call.thread.id, call.argument(2)));
  call.argument(1) = of_process ? F_GETLK : F_OFD_GETLK;
  call.argument(2) = VirtualClock::scratch();
  attempt(call);
  return read_value<RecordLock>(call.thread.id, VirtualClock::scratch());
}

bool waits_for_open_file(const Thread& thread) {
  return thread.stopped.orig_rax == SYS_fcntl && static_cast<int>(thread.stopped.rsi) == F_OFD_SETLKW;
}

const Process* awaited_holder(const Machine& machine, const auto& is_waiter) {
  for (Thread* const one : machine.threads.waiting())
    if (const auto* const wait = one->awaits<RetryWait>(); wait != nullptr && is_waiter(*one)) return wait->holder;
  return nullptr;
}

// A lock of an open file names no process. It stands for the one that this file is waiting for.
const Process* holder_of(const Call& call, const RecordLock& lock) {
  if (lock.l_pid > 0) return call.machine.threads.find_real_process(lock.l_pid);
  return awaited_holder(call.machine, [&](Thread& thread) {
    if (!waits_for_open_file(thread)) return false;
    const SharedFile open = file_at(Call{call.machine, thread}, static_cast<int>(thread.stopped.rdi));
    RecordLock test{F_WRLCK, SEEK_SET, lock.l_start, lock.l_len, 0};
    return key_of(open->about) == key_of(file_of(call).about) && fcntl(open->file.get(), F_OFD_GETLK, &test) == 0 &&
           test.l_type == F_UNLCK;  // so the lock is its own
  });
}

bool closes_cycle(const Call& call, const Process* holder) {
  constexpr int kLongest = 10;  // as in Linux
  const auto is_of_holder = [&](const Thread& one) { return one.process == holder && !waits_for_open_file(one); };
  for (int i = 0; i < kLongest && holder != nullptr && holder != &call.process(); ++i)
    holder = awaited_holder(call.machine, is_of_holder);
  return holder == &call.process();
}

Outcome wait_for_record(const Call& call) {
  const bool of_process = call.number(1) == F_SETLKW;
  const bool is_new = call.thread.began + VirtualClock::kStopCost >= call.machine.clock.now();
  call.argument(1) = of_process ? F_SETLK : F_OFD_SETLK;
  if (const long result = attempt(call); result != -EAGAIN) return Answer{result};
  const RecordLock blocker = blocker_of(call, of_process);
  // A cycle that an open file has closed later wakes nobody.
  if (of_process && (is_new || blocker.l_pid > 0) && closes_cycle(call, holder_of(call, blocker)))
    return Answer{-EDEADLK};
  return retry({"a lock", call.machine.threads.find_real_process(blocker.l_pid)});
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
