// The part of the scheduler that sees threads and processes begin and end.
#include <elf.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <cerrno>

#include "sim/kernel/files/inotify_file.hpp"
#include "sim/kernel/scheduler/scheduler.hpp"
#include "sim/kernel/state/robust_futexes.hpp"
#include "sim/kernel/state/signal_sending.hpp"
#include "sim/kernel/tracee/image_name.hpp"
#include "sim/kernel/tracee/program_error.hpp"

namespace tools::program {
namespace {

struct CloneCall {
  std::uint64_t flags = 0;
  Address pidfd = 0, child_word = 0, parent_word = 0;
};

CloneCall clone_call_of(pid_t thread) {
  const Registers registers = read_registers(thread);
  if (registers.orig_rax == SYS_clone3) return read_value<CloneCall>(thread, registers.rdi);
  return registers.orig_rax == SYS_clone ? CloneCall{registers.rdi, 0, registers.r10, registers.rdx} : CloneCall{};
}

Process* subreaper_of(const Process& process) {
  Process* above = process.parent;
  while (above != nullptr && !above->adopts_orphans) above = above->parent;
  return above;
}

// Nobody is left who would continue its stopped members.
void hang_up_if_orphaned(Machine& machine, pid_t group) {
  const auto& all = machine.threads.processes();
  const auto is_stopped = [&](const Process* one) { return one->group == group && one->stopped && !one->ended; };
  if (!machine.threads.is_orphaned(group) || std::ranges::none_of(all, is_stopped)) return;
  for (const int signal : {SIGHUP, SIGCONT})
    for (Process* const one : all)
      if (one->group == group) send_signal(machine, *one, signal_from(machine, *one, signal, SI_KERNEL));
}

}  // namespace

Thread& Scheduler::adopt(Program& program, pid_t first) {
  Process& process = machine_.threads.add_process(first, program, nullptr);
  program.first = &process;
  process.lookups_seen = machine_.layers.disk != nullptr;
  process.started = machine_.clock.now();
  processor_ = -1;
  machine_.woken = machine_.is_server();
  return machine_.threads.add_thread(first, process);
}

void Scheduler::start(Program& program, pid_t first) {
  Thread& thread = adopt(program, first);
  std::string problem;
  if (!copy_file(*thread.process, STDIN_FILENO))
    problem = "this machine does not permit to share files with a program (pidfd_getfd)";
  else if (!start_image(thread))
    problem = "the program cannot share memory with the host";
  if (problem.empty()) return;
  kill_program(program);
  throw ProgramError(problem + ". It takes Linux 5.6, and in a container --cap-add=SYS_PTRACE");
}

bool Scheduler::on_new_thread(Thread& parent, int event) {
  unsigned long message = 0;
  ptrace(PTRACE_GETEVENTMSG, parent.id, nullptr, &message);
  const auto id = static_cast<pid_t>(message);
  if (std::erase(early_stops_, id) == 0 && !wait_for_stop(id)) return true;
  machine_.had_second_thread = true;
  const CloneCall clone = clone_call_of(parent.id);
  Process* process = parent.process;
  if ((clone.flags & CLONE_THREAD) == 0) {
    process = &machine_.threads.add_process(id, *process->program, process);
    process->started = machine_.clock.now();
    if ((clone.flags & CLONE_PARENT) != 0) process->parent = parent.process->parent;
  }
  parent.new_child = machine_.threads.add_thread(id, *process).shown_id;
  if ((clone.flags & CLONE_PARENT_SETTID) != 0) write_value(parent.id, clone.parent_word, parent.new_child);
  if ((clone.flags & CLONE_CHILD_SETTID) != 0) write_value(id, clone.child_word, parent.new_child);
  // After vfork() the child uses the stack of its parent, which has to wait.
  if (event == PTRACE_EVENT_VFORK)
    return apply(parent, Wait{.what = VforkWait{process}, .when_ready = Resume::go_on, .interruptible = false});
  return_child(parent);
  return process != parent.process || hand_over(parent);
}

// The call returns what the child sees as its own id.
void Scheduler::return_child(Thread& parent) {
  const pid_t child = std::exchange(parent.new_child, 0);
  if (!run_to_call_end(parent.id)) return;
  Registers registers = read_registers(parent.id);
  registers.rax = static_cast<RegisterValue>(child);
  write_registers(parent.id, registers);
}

void Scheduler::on_exec(Thread& thread) {
  Process& process = *thread.process;
  process.replaced = true;
  process.files.clear();
  process.leader_left = false;
  machine_.files_closed = true;
  tell_watchers_of_closing(machine_);
  machine_.timers.remove_all(process, Timer::Kind::posix);
  thread.shown_id = process.shown_id;
  thread.end_word = 0;
  if (!process.image_name.empty()) show_image_name(thread.id, std::exchange(process.image_name, {}));
  if (!start_image(thread))
    Call{machine_, thread}.warn_gravely("has started a program that sees the real time: this run is not repeatable");
}

bool Scheduler::start_image(Thread& thread) {
  if (!run_to_call_end(thread.id)) return false;  // else the kernel would overwrite a register later
  if (!machine_.clock.install(thread.id)) return false;
  // Where the processor can forbid to read its counter, no such instruction is missed. Some hypervisors ignore this.
  InjectedCalls(thread.id).call(SYS_prctl, {PR_SET_TSC, PR_TSC_SIGSEGV, 0, 0, 0, 0});
  thread.process->name = name_of_thread(thread.id);
  thread.process->patches.replace_all(thread.id);
  const std::array<std::uint64_t, 2> random = {thread.process->program->random.next(),
                                               thread.process->program->random.next()};
  return write_value(thread.id, auxiliary_value(thread.id, AT_RANDOM), random);
}

void Scheduler::on_exit(pid_t id, int status) {
  Thread* const thread = machine_.threads.find(id);
  if (thread == nullptr) return;
  Process& process = *thread->process;
  if (log_) log_->on_end({machine_, *thread}, status);
  machine_.threads.remove(*thread);
  ++machine_.changes;
  if (WIFSIGNALED(status)) process.ending = true;
  if (!process.ending) machine_.threads.wake_joining();
  if (machine_.threads.count(process) == 0) on_process_end(process, status);
}

void Scheduler::on_process_end(Process& process, int status) {
  process.ended = true;
  process.status = status & ~WCOREFLAG;
  process.handle = Descriptor();
  process.files.clear();
  process.patches = {};
  process.program->has_run = true;
  if (watchdog_.has_killed(process.id))
    process.program->excess = "took more than " + std::to_string(Watchdog::most_memory >> 20) + " MB of memory";
  for (const Timer::Kind kind : {Timer::Kind::posix, Timer::Kind::interval}) machine_.timers.remove_all(process, kind);
  machine_.files_closed = true;
  tell_watchers_of_closing(machine_);
  machine_.signals_sent = true;  // SIGCHLD
  machine_.threads.wake_joining();

  for (Process* const child : std::vector{machine_.threads.processes()}) {
    if (child->parent != &process) continue;
    const bool was_job = child->is_job();
    child->parent = subreaper_of(process);
    if (was_job) hang_up_if_orphaned(machine_, child->group);
    send_signal(machine_, *child, signal_from(machine_, process, child->parent_death_signal));
    if (child->ended && child->parent == nullptr) machine_.threads.forget(*child);
  }
  if (process.is_job()) hang_up_if_orphaned(machine_, process.group);
  const bool parent_ignores_it = kill(process.id, 0) != 0;
  if (process.parent == nullptr || parent_ignores_it) machine_.threads.forget(process);
}

void Scheduler::reap_ending() {
  const auto& all = machine_.threads.processes();
  for (;;) {
    const auto ending = std::ranges::find_if(
        all, [](const Process* one) { return !one->ended && (one->ending || one->program->first->ended); });
    if (ending == all.end()) return;
    reap(**ending);
  }
}

void Scheduler::reap(Process& process) {
  send_signal(machine_, process, signal_from(machine_, process, SIGKILL));
  kill(process.id, SIGKILL);  // one that is exiting keeps its code
  while (!process.ended) {
    int status = 0;
    const pid_t id = waitpid(-process.program->first->id, &status, __WALL | __WNOTHREAD);
    if (id > 0 && !WIFSTOPPED(status)) on_exit(id, status);
    if (id < 0 && errno != EINTR)
      on_exit((*std::ranges::find(machine_.threads.all(), &process, &Thread::process))->id, SIGKILL);
  }
}

void Scheduler::kill_program(Program& program) {
  for (Process* const one : machine_.threads.processes())
    if (one->program == &program) send_signal(machine_, *one, signal_from(machine_, *one, SIGKILL));
  reap_ending();
}

}  // namespace tools::program
