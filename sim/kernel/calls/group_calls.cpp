// Process groups and sessions. They are only the host's: see Program::first.
#include <sys/syscall.h>

#include "sim/kernel/calls/handlers.hpp"

namespace tools::program {
namespace {

Process* process_or_self(const Call& call, pid_t id) {
  return id == 0 ? &call.process() : call.machine.threads.find_process(id);
}

const Process* member_of(const Call& call, pid_t group) {
  const auto& all = call.machine.threads.processes();
  const auto found = std::ranges::find(all, group, &Process::group);
  return found == all.end() ? nullptr : *found;
}

}  // namespace

Outcome process_group(const Call& call) {
  const Process* const process = process_or_self(call, call.number(Role::number));
  if (process == nullptr) return for_stranger(call);
  return Answer{call.which() == SYS_getsid ? process->session : process->group};
}

Outcome set_group(const Call& call) {
  if (call.number(1) < 0) return Answer{-EINVAL};
  const Process& caller = call.process();
  Process* const process = process_or_self(call, call.number(0));
  if (process == nullptr || (process != &caller && process->parent != &caller)) return Answer{-ESRCH};
  if (process->session != caller.session) return Answer{-EPERM};
  if (process != &caller && process->replaced) return Answer{-EACCES};
  if (process->session == process->shown_id) return Answer{-EPERM};
  const pid_t group = call.number(1) == 0 ? process->shown_id : call.number(1);
  const Process* const member = group == process->shown_id ? process : member_of(call, group);
  if (member == nullptr || member->session != caller.session) return Answer{-EPERM};
  process->group = group;
  return Answer{};
}

// The first process of a program leads a group, as under an interactive shell. It may begin a session all the same, as
// under a script.
Outcome new_session(const Call& call) {
  Process& process = call.process();
  const bool leads = member_of(call, process.shown_id) != nullptr && &process != call.program().first;
  if (leads || process.session == process.shown_id) return Answer{-EPERM};
  process.session = process.shown_id;
  process.group = process.shown_id;
  return Answer{process.shown_id};
}

}  // namespace tools::program
