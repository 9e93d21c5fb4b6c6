// Runs the threads of a program one at a time, and handles their stops.
#pragma once

#include <sys/types.h>

#include <optional>
#include <vector>

#include "core/base/time.hpp"
#include "sim/process/kernel/calls.hpp"
#include "sim/process/kernel/machine.hpp"
#include "sim/process/tracee/watchdog.hpp"

namespace tools::program {

class Scheduler {
 public:
  // `first`: a process that has just called exec and leads a group of its own. REQUIRES: `machine` outlives this.
  Scheduler(Machine& machine, pid_t first);  // throws ProgramError
  ~Scheduler() { kill_all(); }
  Scheduler(const Scheduler&) = delete;
  Scheduler& operator=(const Scheduler&) = delete;

  // Until all threads wait for input or for a later time, or the program has run too far ahead of the simulation.
  // False: no thread could run.
  bool run();
  [[nodiscard]] core::Instant next_wakeup() const;
  // As waitpid() gives it, once the first process has ended. All others end with it.
  [[nodiscard]] std::optional<int> status() const;
  [[nodiscard]] bool took_too_much_memory() const { return watchdog_.has_killed(); }
  void kill_all();

 private:
  // To the processor of the host: they take turns, and to wake a thread on another one takes twice as long.
  void pin_threads();
  // Each makes one thread ready that has waited long enough; false: there is none.
  bool wake_signalled();
  bool wake_due();
  bool wake_with_input();
  Thread* next();  // null: all wait

  // Runs one thread until it waits, ends, or lets others go first. The functions below return false if it does.
  void run(Thread& first);
  bool resume(Thread& thread);  // as Thread::next says
  void return_child(Thread& parent);
  void interrupt(Thread& thread, long result);
  bool on_call(Thread& thread);
  bool apply(Thread& thread, Outcome outcome);
  bool on_event(Thread& thread, int event);
  bool on_new_thread(Thread& parent, int event);
  bool on_signal(Thread& thread, int signal);
  bool on_watchdog(Thread& thread);

  // In thread_switches.cpp.
  std::uint64_t priority_of(Thread& thread);
  Thread* best_ready();  // REQUIRES: some thread is ready
  bool switches_here();
  bool switches_after_call(const Thread& thread);
  bool hold_back(Thread& thread, Resume then);  // false
  bool hand_over(Thread& thread);               // after it has made another ready. False: that one goes first

  // Waits until the thread stops, and removes those that end meanwhile. False: it has ended itself.
  bool wait_for(Thread& thread, int& status);
  bool start_image(Thread& thread);  // after exec. False: it cannot have the virtual clock
  void on_exit(pid_t id, int status);
  void reap_ending();  // waits for the end of the threads of all processes that end as a whole

  Machine& machine_;
  const pid_t group_;
  const Process* first_ = nullptr;
  std::vector<pid_t> early_stops_;                    // threads that have stopped before their creation was reported
  core::Instant resume_at_ = core::Instant::never();  // for threads that could run, but have run too far ahead
  const Thread* newest_wait_ = nullptr;               // nothing has happened since it began to wait, so it still has to
  int processor_ = -1;                                // where all threads run
  unsigned runs_ = 0;
  bool switch_put_off_ = false;
  int signal_ = 0;  // for the running thread, when it goes on
  Watchdog watchdog_;
};

}  // namespace tools::program
