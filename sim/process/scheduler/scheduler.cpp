// Who runs next. What happens to the thread that runs is in running_thread.cpp.
#include "sim/process/scheduler/scheduler.hpp"

#include <sched.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <utility>

#include "sim/process/kernel/signals.hpp"
#include "sim/process/scheduler/waits.hpp"
#include "sim/process/tracee/program_error.hpp"

namespace tools::program {

namespace {

// While it lives, the host stays on this processor. Else the kernel would wake it on an idle one at each stop.
class StayOnProcessor {
 public:
  explicit StayOnProcessor(int processor) {
    cpu_set_t one{};
    if (processor >= 0) CPU_SET(static_cast<std::size_t>(processor), &one);
    stays_ = processor >= 0 && sched_getaffinity(0, sizeof allowed_, &allowed_) == 0 &&
             sched_setaffinity(0, sizeof one, &one) == 0;
  }
  ~StayOnProcessor() {
    if (stays_) sched_setaffinity(0, sizeof allowed_, &allowed_);
  }
  StayOnProcessor(const StayOnProcessor&) = delete;
  StayOnProcessor& operator=(const StayOnProcessor&) = delete;

 private:
  cpu_set_t allowed_{};
  bool stays_ = false;
};

// From run to run of all programs of this thread, until one of them ends.
thread_local std::optional<StayOnProcessor> host_stays;

}  // namespace

Scheduler::Scheduler(Machine& machine, pid_t first) : machine_(machine), group_(first) {
  Process& process = machine_.threads.add_process(first, nullptr);
  first_ = &process;
  process.lookups_seen = machine_.layers.disk != nullptr;
  Thread& thread = machine_.threads.add_thread(first, process);
  std::string problem;
  if (!copy_file(process, STDIN_FILENO))
    problem = "this machine does not permit to share files with a program (pidfd_getfd)";
  else if (!start_image(thread))
    problem = "the program cannot open the host's files in /proc";
  if (problem.empty()) return;
  kill_all();
  throw ProgramError(problem + ". It takes Linux 5.6, and in a container --cap-add=SYS_PTRACE");
}

bool Scheduler::run() {
  constexpr unsigned kFreeEvery = 256;  // runs; so that several hosts spread over the processors
  pin_threads();
  if (++runs_ % kFreeEvery == 0)
    host_stays.reset();
  else if (!host_stays)
    host_stays.emplace(processor_);
  resume_at_ = core::Instant::never();
  newest_wait_ = nullptr;
  switch_put_off_ = false;
  bool any = false;
  while (Thread* const thread = next()) {
    any = true;
    newest_wait_ = nullptr;
    run(*thread);
    reap_ending();
    if (first_->ended) return kill_all(), true;
  }
  if (machine_.threads.any_paused()) resume_at_ = machine_.clock.now() + machine_.idle.after_clock();
  machine_.woken = false;
  return any;
}

void Scheduler::pin_threads() {
  const int here = sched_getcpu();
  if (here < 0 || here == std::exchange(processor_, here)) return;
  cpu_set_t processors{};
  CPU_SET(static_cast<std::size_t>(here), &processors);
  for (const auto& one : machine_.threads.all()) sched_setaffinity(one->id, sizeof processors, &processors);
}

core::Instant Scheduler::next_wakeup() const {
  if (first_->ended) return core::Instant::never();
  if (machine_.woken) return {};
  const Thread* const due = machine_.threads.first_due();
  return std::min({resume_at_, machine_.timers.next_due(), due != nullptr ? due->wait->until : core::Instant::never()});
}

std::optional<int> Scheduler::status() const {
  return first_->ended ? std::optional(first_->status) : std::nullopt;
}

Thread* Scheduler::next() {
  for (;;) {
    if (!machine_.threads.ready().empty()) return machine_.threads.take_ready(best_ready());
    if (machine_.timers.fire(machine_.clock.now(), machine_.signals_sent)) newest_wait_ = nullptr;
    if (wake_signalled() || wake_due() || wake_with_input()) continue;
    return machine_.clock.allows(VirtualClock::kStopCost) ? machine_.threads.take_paused() : nullptr;
  }
}

bool Scheduler::wake_signalled() {
  if (!machine_.signals_sent) return false;
  for (const auto& one : machine_.threads.all()) {
    const bool waits = one->wait && one->wait->interruptible;
    Resume& next = one->wait ? one->wait->at_end : one->next;
    if ((!waits && next != Resume::handle_again) || read_signals(one->id).deliverable() == 0) continue;
    if (waits) {
      on_wait_signal({machine_, *one});
      machine_.threads.wake(*one, Resume::take_signal);
      return true;
    }
    next = Resume::restart;  // else it could begin to wait, and nobody would tell it of the signal
  }
  machine_.signals_sent = false;
  return false;
}

bool Scheduler::wake_due() {
  Thread* const first = machine_.threads.first_due();
  if (first == nullptr || first->wait->until > machine_.clock.now()) return false;
  on_wait_timeout({machine_, *first});
  machine_.threads.wake(*first, first->wait->at_end, first->wait->answer);
  return true;
}

bool Scheduler::wake_with_input() {
  if (machine_.streams.feed()) newest_wait_ = nullptr;
  for (Thread* const one : machine_.threads.waiting()) {
    if (one == newest_wait_ || !wait_is_over({machine_, *one})) continue;
    machine_.idle.reset();
    machine_.threads.wake(*one, one->answer != 0 ? Resume::answer : one->wait->when_ready, one->answer);
    return true;
  }
  return false;
}

void Scheduler::on_exit(pid_t id, int status) {
  Thread* const thread = machine_.threads.find(id);
  if (thread == nullptr) return;
  Process& process = *thread->process;
  machine_.threads.remove(*thread);
  newest_wait_ = nullptr;
  if (WIFSIGNALED(status)) process.ending = true;
  machine_.threads.wake_joining();
  if (machine_.threads.count(process) > 0) return;
  process.ended = true;
  process.status = status;
  process.handle = Descriptor();
  process.files.clear();
  machine_.files_closed = true;
  machine_.signals_sent = true;  // SIGCHLD
}

void Scheduler::reap_ending() {
  for (std::size_t i = 0; i < machine_.threads.processes().size(); ++i) {
    const Process& process = *machine_.threads.processes()[i];
    while (process.ending && !process.ended) {
      int status = 0;
      const pid_t id = waitpid(-group_, &status, __WALL | __WNOTHREAD);
      if (id > 0 && !WIFSTOPPED(status)) on_exit(id, status);
      if (id < 0 && errno != EINTR) return kill_all();
    }
  }
}

void Scheduler::kill_all() {
  host_stays.reset();
  for (const auto& one : machine_.threads.processes())
    if (!one->ended) kill(one->id, SIGKILL);
  kill(-group_, SIGKILL);
  int status = 0;
  for (pid_t id = 0; (id = waitpid(-group_, &status, __WALL | __WNOTHREAD)) > 0 || errno == EINTR;)
    if (id > 0 && !WIFSTOPPED(status)) on_exit(id, status);
  while (!machine_.threads.all().empty()) on_exit(machine_.threads.all().front()->id, SIGKILL);
}

}  // namespace tools::program
