// The processes and threads of a machine: who can run, who waits, and for what. No thread ever waits in the kernel: one
// that has to wait stays stopped at its system call, and only this table knows.
#pragma once

#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/types.h>

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "core/base/time.hpp"
#include "sim/kernel/state/call_row.hpp"
#include "sim/kernel/state/file.hpp"
#include "sim/kernel/tracee/descriptor.hpp"
#include "sim/kernel/tracee/instruction_patches.hpp"
#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {

class HostFile;
struct Program;

// What a child gets from its parent.
struct Inherited {
  Program* program = nullptr;
  std::string name;  // of its executable
  pid_t group = 0, session = 1;
  std::map<int, rlimit> limits;  // those that it has changed
  int nice = 0;
  InstructionPatches patches;
  std::vector<std::weak_ptr<HostFile>> polled_files;  // to be refreshed before epoll looks at them
  bool lookups_seen = false;                          // see watch_lookups()
};

struct Process : Inherited {
  pid_t id = 0;
  pid_t shown_id = 0;                                         // what the program sees; the same in each run
  Descriptor handle;                                          // a pidfd
  Process* parent = nullptr;                                  // null: process 1
  std::map<int, SharedFile> files;                            // see file_at()
  std::map<Address, std::deque<std::string>> async_contexts;  // of kernel AIO, each with its completions
  std::string image_name;                                     // see show_image_name()
  core::Instant started;
  core::Duration used, used_by_children;  // processor time
  std::uint64_t calls = 0;                // with kTimed
  int parent_death_signal = 0;
  bool adopts_orphans = false;
  bool stopped = false;      // by a signal
  int news = 0;              // that it has stopped or continued, as waitpid() gives it; 0: its parent knows
  bool replaced = false;     // it has called exec, and so left the memory of its parent
  bool ending = false;       // as a whole: none of its threads will run again
  bool leader_left = false;  // its first thread has ended for the program, but others go on
  bool ended = false;
  int status = 0;  // as waitpid() gives it, once ended

  [[nodiscard]] bool is_job() const {
    return parent != nullptr && parent->group != group && parent->session == session;
  }
  // Its id, or the negative one of its group.
  [[nodiscard]] bool is_meant_by(pid_t target) const { return target == shown_id || target == -group; }
};

struct Thread {
  static constexpr int kFirstPatienceMs = 1'000;

  pid_t id = 0;
  pid_t shown_id = 0;  // what the program sees; the same in each run
  Process* process = nullptr;
  pid_t new_child = 0;                               // that it is about to return from vfork() with
  const CallRow* row = nullptr;                      // of its last system call
  Registers stopped{};                               // at the begin of its system call
  Registers call{};                                  // the same, as changed by the host
  std::function<void(long result)> on_return;        // if set: completes what the present call leaves behind
  SharedFile file;                                   // see file_of()
  std::array<std::string, Roles::kArguments> paths;  // of a server's call: where each really leads; "": unknown
  std::size_t transferred = 0;                       // bytes, by a call that waits to transfer more
  Resume next = Resume::go_on;
  long answer = 0;
  std::optional<Wait> wait;            // empty: it runs or could run
  Address end_word = 0;                // becomes 0 when the thread ends: pthread_join() waits for that; 0: unknown
  std::uint64_t priority = 0;          // see ThreadOrder; 0: not drawn yet
  int stops = 0;                       // since it last waited or let others go first
  int naps = 0;                        // very short sleeps in a row
  int timeless_calls = 0;              // in a row
  int interruptions = 0;               // by the watchdog, since its last system call
  int patience_ms = kFirstPatienceMs;  // of the watchdog
  int computed_ms = 0;                 // since its last stop for another reason than the watchdog
  bool has_idled = false;              // see IdleWait
  core::Instant only_looks_since = core::Instant::never();  // it has made no call since then but to read the clock
  core::Instant began;                                      // its present call
  core::Duration used;                                      // processor time
  core::Instant charged;                                    // until when its running is counted in that
  std::uint64_t looked = 0;                                 // Machine::changes when its wait was last looked at

  // It has run until now.
  void charge(core::Instant now) {
    const core::Duration time = now - std::exchange(charged, now);
    used = used + time;
    process->used = process->used + time;
  }
  [[nodiscard]] std::string name() const;  // "etcd[2210]", or "etcd[2210/2213]" if it is not the first thread
  // Null: it waits for something else, or not at all.
  template <class What>
  What* awaits() {
    return wait ? std::get_if<What>(&wait->what) : nullptr;
  }
};

class ThreadTable {
 public:
  // `first_id`: what the first process sees as its own id; the others count up from there.
  explicit ThreadTable(pid_t first_id) : next_shown_id_(first_id) {}

  Process& add_process(pid_t id, Program& program, Process* parent);
  void forget(const Process& process) { std::erase(processes_, &process); }  // nobody will wait for it
  Thread& add_thread(pid_t id, Process& process);                            // it can run
  void remove(Thread& thread);

  [[nodiscard]] Thread* find(pid_t id) const;
  [[nodiscard]] Thread* find_shown(pid_t shown_id) const;
  [[nodiscard]] Process* find_process(pid_t shown_id) const;  // a zombie too
  [[nodiscard]] Process* find_real_process(pid_t id) const;   // a forgotten one too
  [[nodiscard]] pid_t shown_id_of(pid_t real) const;          // the same id, if it is of no such process
  // No member has a parent in another group of its session, which could continue it.
  [[nodiscard]] bool is_orphaned(pid_t group) const;
  [[nodiscard]] pid_t next_id() const { return next_shown_id_; }
  [[nodiscard]] const std::vector<Process*>& processes() const { return processes_; }
  [[nodiscard]] const std::vector<std::unique_ptr<Thread>>& all() const { return threads_; }  // oldest first
  [[nodiscard]] const std::vector<Thread*>& waiting() const { return waiting_; }              // who waits longest first
  [[nodiscard]] std::size_t count(const Process& process) const;

  void wait(Thread& thread, Wait wait);
  void wake(Thread& thread, Resume how, long answer = 0);                    // it goes behind all that can run
  [[nodiscard]] const std::deque<Thread*>& ready() const { return ready_; }  // who could run longest first
  Thread* take_ready(Thread* thread);
  // A thread has ended, and so a word of memory has changed. The kernel would wake who waits for that.
  void wake_joining();
  // It could run, but has run too far ahead of the simulation.
  void pause(Thread& thread, Resume how);
  [[nodiscard]] Thread* take_paused();  // null: none
  [[nodiscard]] Thread* first_paused() const { return paused_.empty() ? nullptr : paused_.front(); }
  [[nodiscard]] const std::deque<Thread*>& paused() const { return paused_; }
  // The thread that waits for the earliest time; null if none waits for a time.
  [[nodiscard]] Thread* first_due() const;

 private:
  pid_t new_id();

  std::deque<Process> ever_;  // waits and signals refer to forgotten ones
  std::vector<Process*> processes_;
  std::map<pid_t, Process*> by_real_id_;
  std::vector<std::unique_ptr<Thread>> threads_;
  std::vector<Thread*> waiting_;
  std::deque<Thread*> ready_, paused_;
  pid_t next_shown_id_;
};

}  // namespace tools::program
