// Who runs next. What happens to the thread that runs is in running_thread.cpp.
#include "sim/kernel/scheduler/scheduler.hpp"

#include <sched.h>

#include <algorithm>
#include <utility>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/disk/async_io.hpp"
#include "sim/kernel/disk/disk_layer.hpp"
#include "sim/kernel/scheduler/waits.hpp"
#include "sim/kernel/state/signals.hpp"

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

// Threads that do nothing but read the clock wait for some time. They may miss it by a small share of their wait.
core::Duration pause_of_clock_watchers(const Machine& machine) {
  constexpr std::int64_t kShare = 50;
  constexpr core::Duration kLongest = core::Duration::ms(20);
  core::Instant since;
  for (const Thread* const one : machine.threads.paused()) since = std::max(since, one->only_looks_since);
  const core::Instant now = machine.clock.now();
  return std::min(core::Duration{(now - std::min(since, now)).ns / kShare}, kLongest);
}

}  // namespace

Scheduler::~Scheduler() {
  host_stays.reset();
  log_.reset();
  for (Program& program : machine_.programs) kill_program(program);
}

void Scheduler::run() {
  constexpr unsigned kFreeEvery = 256;  // runs; so that several hosts spread over the processors
  pin_threads();
  if (++runs_ % kFreeEvery == 0)
    host_stays.reset();
  else if (!host_stays)
    host_stays.emplace(processor_);
  if (machine_.layers.disk != nullptr) machine_.layers.disk->before_step(machine_);
  resume_at_ = core::Instant::never();
  switch_put_off_ = false;
  if (!machine_.is_server()) ++machine_.changes;  // its files are those of the real machine
  if (Thread* const busy = machine_.threads.first_paused()) busy->charge(machine_.clock.now());
  while (Thread* const thread = next()) {
    thread->process->program->has_run = true;
    run(*thread);
    reap_ending();
  }
  if (Thread* const busy = machine_.threads.first_paused()) {
    busy->charged = machine_.clock.now();
    const core::Duration pause =
        std::max(busy->process->program->idle.after_clock(), pause_of_clock_watchers(machine_));
    resume_at_ = machine_.clock.now() + pause;
  }
  machine_.woken = is_held();
}

bool Scheduler::is_held() const {
  return is_held_by_disk() || (machine_.line_trigger != nullptr && machine_.line_trigger->holds);
}

bool Scheduler::is_held_by_disk() const {
  return machine_.layers.disk != nullptr && machine_.layers.disk->records().holds_threads();
}

void Scheduler::pin_threads() {
  const int here = sched_getcpu();
  if (here < 0 || here == std::exchange(processor_, here)) return;
  cpu_set_t processors{};
  CPU_SET(static_cast<std::size_t>(here), &processors);
  for (const auto& one : machine_.threads.all()) sched_setaffinity(one->id, sizeof processors, &processors);
}

core::Instant Scheduler::next_wakeup() const {
  if (machine_.threads.all().empty() || is_held_by_disk()) return core::Instant::never();
  if (machine_.woken) return {};
  const Thread* const due = machine_.threads.first_due();
  const auto& requests = machine_.async_requests;
  return std::min({resume_at_, machine_.timers.next_due(), due != nullptr ? due->wait->until : core::Instant::never(),
                   requests.empty() ? core::Instant::never() : requests.begin()->first});
}

Thread* Scheduler::next() {
  if (is_held()) return nullptr;
  for (;;) {
    if (!machine_.threads.ready().empty()) return machine_.threads.take_ready(best_ready());
    while (complete_due_request(machine_))
      if (is_held()) return nullptr;
    fire_timers(machine_);
    reap_ending();
    if (!machine_.threads.ready().empty() || wake_signalled() || wake_due() || wake_with_input()) continue;
    return machine_.clock.allows(VirtualClock::kStopCost) ? machine_.threads.take_paused() : nullptr;
  }
}

bool Scheduler::wake_signalled() {
  if (!machine_.signals_sent) return false;
  for (const auto& one : machine_.threads.all()) {
    const bool waits = one->wait && one->wait->interruptible;
    Resume& next = one->wait ? one->wait->at_end : one->next;
    if ((!waits && next != Resume::handle_again) || one->process->stopped || !has_deliverable_signal(one->id)) continue;
    if (waits && one->awaits<RetryWait>() == nullptr && wait_is_over({machine_, *one})) {
      end_wait(*one);  // as Linux, which looks for signals only if the call would wait on
      return true;
    }
    if (waits) {
      on_wait_signal({machine_, *one});
      if (one->wait->restarts || one->transferred > 0)
        machine_.threads.wake(*one, Resume::take_signal);
      else
        machine_.threads.wake(*one, Resume::answer, -EINTR);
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
  for (Program& program : machine_.programs)
    if (program.streams.feed()) ++machine_.changes;
  for (Thread* const one : machine_.threads.waiting()) {
    if (!wait_is_over({machine_, *one})) continue;
    end_wait(*one);
    return true;
  }
  return false;
}

void Scheduler::end_wait(Thread& thread) {
  thread.process->program->idle.reset();
  machine_.threads.wake(thread, thread.answer != 0 ? Resume::answer : thread.wait->when_ready, thread.answer);
}

}  // namespace tools::program
