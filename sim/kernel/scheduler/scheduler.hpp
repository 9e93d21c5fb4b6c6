// Runs the threads of a machine one at a time, and handles their stops.
#pragma once

#include <sys/types.h>

#include <optional>
#include <vector>

#include "core/base/time.hpp"
#include "sim/kernel/scheduler/call_log.hpp"
#include "sim/kernel/state/calls.hpp"
#include "sim/kernel/state/machine.hpp"
#include "sim/kernel/tracee/watchdog.hpp"

namespace tools::program {

class Scheduler {
 public:
  // REQUIRES: the machine outlives this.
  explicit Scheduler(Machine& machine) : machine_{machine} {}
  ~Scheduler();
  Scheduler(const Scheduler&) = delete;
  Scheduler& operator=(const Scheduler&) = delete;

  // `first`: a process that has just called exec and leads a group of its own. Throws ProgramError.
  void start(Program& program, pid_t first);
  Thread& adopt(Program& program, pid_t first);  // likewise, but it has the virtual clock already
  // In place of run(): until the only program has loaded so many files, or is about to do anything else. Returns how
  // many it has loaded.
  int load_files(int most);
  void kill_program(Program& program);
  void log_calls(CallLog log) { log_ = std::move(log); }
  using CallSampler = std::function<void(const std::string& thread, std::string_view call)>;
  void sample_calls(CallSampler sampler) { sampler_ = std::move(sampler); }

  // Until all threads wait for input or for a later time, or the machine has run too far ahead of the simulation.
  void run();
  [[nodiscard]] core::Instant next_wakeup() const;

 private:
  // To the processor of the host: they take turns, and to wake a thread on another one takes twice as long.
  void pin_threads();
  // Each makes one thread ready that has waited long enough; false: there is none.
  bool wake_signalled();
  bool wake_due();
  bool wake_with_input();
  void end_wait(Thread& thread);               // it is over
  [[nodiscard]] bool is_held() const;          // a fault is about to strike: see LineTrigger
  [[nodiscard]] bool is_held_by_disk() const;  // see DiskRecords
  Thread* next();                              // null: all wait

  // Runs one thread until it waits, ends, or lets others go first. The functions below return false if it does.
  void run(Thread& first);
  bool resume(Thread& thread);  // as Thread::next says
  void interrupt(Thread& thread, long result);
  bool run_to_stop(Thread& thread);
  bool on_call(Thread& thread);
  bool apply(Thread& thread, Outcome outcome);
  bool on_event(Thread& thread, int event);
  bool on_signal(Thread& thread, int signal);
  void deliver(Thread& thread, int signal);

  // In busy_threads.cpp.
  void watch(const Thread& thread);
  bool on_watchdog(Thread& thread);
  bool park(Thread& thread, IdleWait loop);
  bool preempt(Thread& thread);

  // In thread_switches.cpp.
  std::uint64_t priority_of(Thread& thread);
  Thread* best_ready();  // REQUIRES: some thread is ready
  bool switches_here(const Thread& thread);
  bool switches_after_call(const Thread& thread);
  bool hold_back(Thread& thread, Resume then);  // false
  bool hand_over(Thread& thread);               // after it has made another ready. False: that one goes first

  // Waits until the thread stops, and removes those that end meanwhile. False: it has ended itself.
  bool wait_for(Thread& thread, int& status);

  // In process_events.cpp.
  bool on_new_thread(Thread& parent, int event);
  void return_child(Thread& parent);
  void on_exec(Thread& thread);
  bool start_image(Thread& thread);  // after exec. False: it cannot have the virtual clock
  void on_exit(pid_t id, int status);
  void on_process_end(Process& process, int status);
  void reap(Process& process);
  void reap_ending();  // waits for the end of the threads of all processes that end as a whole

  Machine& machine_;
  std::optional<CallLog> log_;
  CallSampler sampler_;
  std::vector<pid_t> early_stops_;                    // threads that have stopped before their creation was reported
  core::Instant resume_at_ = core::Instant::never();  // for threads that could run, but have run too far ahead
  int processor_ = -1;                                // where all threads run
  unsigned runs_ = 0, calls_ = 0;
  bool switch_put_off_ = false;
  bool loads_ = false;  // see load_files()
  int signal_ = 0;      // for the running thread, when it goes on
  Watchdog watchdog_;
};

}  // namespace tools::program
