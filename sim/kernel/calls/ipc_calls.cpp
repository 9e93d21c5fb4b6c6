// The calls of semaphore sets and message queues that can wait.
#include <sys/sem.h>
#include <sys/syscall.h>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/files/stream_file.hpp"

namespace tools::program {
namespace {

bool is_on_queue(const Call& call) {
  return call.which() == SYS_msgsnd || call.which() == SYS_msgrcv;
}

// Empty: the program has no such memory.
std::vector<sembuf> operations_of(const Call& call) {
  std::vector<sembuf> all(static_cast<unsigned>(call.number(2)));
  if (!read_memory(call.thread.id, call.thread.stopped.rsi, all.data(), all.size() * sizeof(sembuf))) all.clear();
  return all;
}

// The first one that cannot be done now.
sembuf blocked_operation(const Call& call) {
  std::map<int, int> changes;
  for (const sembuf& one : operations_of(call)) {
    changes[one.sem_num] += one.sem_op;
    const int value = semctl(call.number(0), one.sem_num, GETVAL) + changes[one.sem_num];
    if (one.sem_op == 0 ? value != 0 : value < 0) return one;
  }
  return {};
}

// The result of the call. None: it has to wait.
std::optional<long> try_semaphores(const Call& call) {
  std::string bytes;
  for (sembuf one : operations_of(call)) {
    one.sem_flg |= IPC_NOWAIT;
    bytes += bytes_of(one);
  }
  if (!bytes.empty()) call.lend(1, bytes);
  const long result = attempt(call);
  if (result == -EAGAIN && (blocked_operation(call).sem_flg & IPC_NOWAIT) == 0) return std::nullopt;
  return result;
}

std::optional<long> try_queue(const Call& call) {
  call.argument(call.roles().find(Role::flags)) |= IPC_NOWAIT;
  const long result = attempt(call);
  if (result == -EAGAIN || result == -ENOMSG) return std::nullopt;
  return result;
}

// For the object of this call, in the order in which they came.
std::vector<Call> waiting_calls(const Call& call) {
  std::vector<Call> found;
  for (Thread* const one : call.machine.threads.waiting()) {
    const Call other{call.machine, *one};
    if (one->awaits<IpcWait>() == nullptr || one->process->stopped || one->process->ending) continue;
    if (other.number(0) == call.number(0) && is_on_queue(other) == is_on_queue(call)) found.push_back(other);
  }
  return found;
}

// Linux completes their calls within the one that makes them possible, so that nobody can overtake them.
void serve_waiters(const Call& call) {
  for (;;) {
    const std::vector<Call> waiting = waiting_calls(call);
    const auto served = std::ranges::find_if(waiting, [](const Call& one) { return has_come(one, IpcWait{}); });
    if (served == waiting.end()) return;
    call.machine.threads.wake(served->thread, Resume::answer, served->thread.answer);
  }
}

Outcome answer_or_wait(const Call& call, std::optional<long> result, core::Instant until = core::Instant::never()) {
  if (!result) return Wait{.what = IpcWait{}, .until = until, .answer = -EAGAIN, .when_ready = Resume::answer};
  if (*result >= 0) serve_waiters(call);
  return Answer{*result};
}

}  // namespace

bool has_come(const Call& call, const IpcWait& /*wait*/) {
  const std::optional<long> result = is_on_queue(call) ? try_queue(call) : try_semaphores(call);
  if (!result) return false;
  call.thread.answer = *result == -EINVAL ? -EIDRM : *result;  // its id was valid when it began
  return true;
}

Outcome change_semaphores(const Call& call) {
  constexpr unsigned kMost = 500;  // SEMOPM
  if (static_cast<unsigned>(call.number(2)) > kMost) return Answer{-E2BIG};
  const Address timeout = call.which() == SYS_semtimedop ? call.argument(3) : 0;
  return answer_or_wait(call, try_semaphores(call), after(call.thread.began, read_duration(call.thread.id, timeout)));
}

Outcome control_semaphores(const Call& call) {
  const int command = call.number(2);
  const long result = make_now(call);
  if (result < 0) return CallMade{};
  if (command == GETPID) return CallMade{call.machine.threads.shown_id_of(static_cast<pid_t>(result))};
  if (command == SETVAL || command == SETALL) serve_waiters(call);
  if (command != GETNCNT && command != GETZCNT) return CallMade{};
  return CallMade{std::ranges::count_if(waiting_calls(call), [&](const Call& one) {
    const sembuf blocked = blocked_operation(one);
    return blocked.sem_num == call.number(1) && (blocked.sem_op == 0) == (command == GETZCNT);
  })};
}

Outcome pass_message(const Call& call) {
  return answer_or_wait(call, (call.number(Role::flags) & IPC_NOWAIT) != 0 ? attempt(call) : try_queue(call));
}

Outcome pass_posix_message(const Call& call) {
  if (must_not_wait(call)) return MakeCall{};
  if (const long result = attempt_without_waiting(call); result != -EAGAIN) return Answer{result};
  return Wait{.what = FileWait{call.which() == SYS_mq_timedsend ? short{POLLOUT} : short{POLLIN}},
              .until = read_deadline(call, CLOCK_REALTIME, call.argument(4)),
              .answer = -ETIMEDOUT};
}

}  // namespace tools::program
