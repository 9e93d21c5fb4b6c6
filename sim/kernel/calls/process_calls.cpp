// The ids, attributes and ends of processes.
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <csignal>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/state/robust_futexes.hpp"

namespace tools::program {

Outcome own_id(const Call& call) {
  return Answer{call.process().shown_id};
}

Outcome parent_id(const Call& call) {
  const Process* const parent = call.process().parent;
  return Answer{parent == nullptr ? 1 : parent->shown_id};
}

Outcome own_thread_id(const Call& call) {
  return Answer{call.thread.shown_id};
}

// The first thread stays stopped at its end until it is the last one: once it has ended, the host can no longer reach
// the files of the process.
Outcome end_thread(const Call& call) {
  Process& process = call.process();
  release_robust_futexes(call.thread);
  const std::size_t others = call.machine.threads.count(process) - 1;
  if (call.thread.id == process.id && others > 0) {
    process.leader_left = true;
    if (call.thread.end_word != 0) write_value(call.thread.id, call.thread.end_word, std::uint32_t{0});
    call.machine.threads.wake_joining();
    return Wait{.interruptible = false};
  }
  process.ending = others == 0 || (others == 1 && process.leader_left);
  if (others == 1 && process.leader_left) {
    call.change_to(SYS_exit_group);
    call.argument(0) = call.machine.threads.find(process.id)->stopped.rdi;  // what the first thread has ended with
  }
  return MakeCall{};
}

Outcome note_end_word(const Call& call) {
  call.thread.end_word = call.argument(0);
  make_now(call);
  return CallMade{call.thread.shown_id};
}

Outcome end_process(const Call& call) {
  release_robust_futexes(call.machine.threads, call.process());
  call.process().ending = true;
  return MakeCall{};
}

bool translate_process(const Call& call, int argument) {
  const ThreadTable& threads = call.machine.threads;
  if (const Process* const process = threads.find_process(call.number(argument)); process != nullptr)
    call.argument(argument) = static_cast<RegisterValue>(process->id);
  else if (const Thread* const thread = threads.find_shown(call.number(argument)); thread != nullptr)
    call.argument(argument) = static_cast<RegisterValue>(thread->id);
  else
    return call.number(argument) <= 0;
  return true;
}

Outcome control_process(const Call& call) {
  switch (call.number(0)) {
    case PR_SET_PDEATHSIG:
      if (call.argument(1) >= NSIG) return Answer{-EINVAL};
      call.process().parent_death_signal = call.number(1);
      return Answer{};
    case PR_GET_PDEATHSIG:
      return answer_with(call, 1, call.process().parent_death_signal);
    case PR_SET_CHILD_SUBREAPER:
      call.process().adopts_orphans = call.argument(1) != 0;
      return MakeCall{};
    case PR_CAPBSET_READ:  // under root, a server's real set is smaller
      return call.machine.is_server() ? Outcome{CallMade{make_now(call) < 0 ? -EINVAL : 1}} : MakeCall{};
    case PR_SET_DUMPABLE:  // the host could no longer read its memory
    case PR_SET_PTRACER:
      return Answer{};
    default:
      return MakeCall{};
  }
}

}  // namespace tools::program
