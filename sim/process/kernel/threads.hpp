// The processes and threads of a program: who can run, who waits, and for what. No thread ever waits in the kernel: one
// that has to wait stays stopped at its system call, and only this table knows.
#pragma once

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
#include "sim/process/kernel/call_row.hpp"
#include "sim/process/kernel/file.hpp"
#include "sim/process/tracee/descriptor.hpp"
#include "sim/process/tracee/instruction_patches.hpp"
#include "sim/process/tracee/tracee.hpp"

namespace tools::program {

struct Process {
  pid_t id = 0;
  pid_t shown_id = 0;         // what the program sees; the same in each run
  Descriptor handle;          // a pidfd
  Process* parent = nullptr;  // null: not of this program
  InstructionPatches patches;
  std::map<int, SharedFile> files;  // see file_at()
  bool lookups_seen = false;        // see watch_lookups()
  bool replaced = false;            // it has called exec, and so left the memory of its parent
  bool ending = false;              // as a whole: none of its threads will run again
  bool leader_left = false;         // its first thread has ended for the program, but others go on
  bool ended = false;
  bool collected = false;  // its parent has waited for it
  int status = 0;          // as waitpid() gives it, once ended
};

struct Thread {
  pid_t id = 0;
  pid_t shown_id = 0;  // what the program sees; the same in each run
  Process* process = nullptr;
  const Process* new_child = nullptr;          // that it is about to return from vfork() with
  const CallRow* row = nullptr;                // of its last system call
  Registers stopped{};                         // at the begin of its system call
  Registers call{};                            // the same, as changed by the host
  std::function<void(long result)> on_return;  // if set: completes what the present call leaves behind
  SharedFile file;                             // see file_of()
  std::size_t transferred = 0;                 // bytes, by a call that waits to transfer more
  Resume next = Resume::go_on;
  long answer = 0;
  std::optional<Wait> wait;    // empty: it runs or could run
  Address end_word = 0;        // becomes 0 when the thread ends: pthread_join() waits for that; 0: unknown
  std::uint64_t priority = 0;  // see ThreadOrder; 0: not drawn yet
  int stops = 0;               // since it last waited or let others go first
  int naps = 0;                // very short sleeps in a row
  int timeless_calls = 0;      // in a row
  int interruptions = 0;       // by the watchdog, since its last system call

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

  Process& add_process(pid_t id, Process* parent);
  Thread& add_thread(pid_t id, Process& process);  // it can run
  void remove(Thread& thread);

  [[nodiscard]] Thread* find(pid_t id) const;
  [[nodiscard]] Thread* find_shown(pid_t shown_id) const;
  [[nodiscard]] Process* find_process(pid_t shown_id) const;  // an ended one too
  [[nodiscard]] const std::vector<std::unique_ptr<Process>>& processes() const { return processes_; }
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
  [[nodiscard]] bool any_paused() const { return !paused_.empty(); }
  // The thread that waits for the earliest time; null if none waits for a time.
  [[nodiscard]] Thread* first_due() const;

 private:
  std::vector<std::unique_ptr<Process>> processes_;
  std::vector<std::unique_ptr<Thread>> threads_;
  std::vector<Thread*> waiting_;
  std::deque<Thread*> ready_, paused_;
  pid_t next_shown_id_;
};

}  // namespace tools::program
