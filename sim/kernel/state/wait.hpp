// What a stopped thread waits for, and what else can become of a system call.
#pragma once

#include <poll.h>
#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/time.hpp"
#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {

struct Process;

// How a stopped thread goes on.
enum class Resume {
  go_on,         // it is not at a system call
  make_call,     // the kernel makes the system call, which returns at once
  answer,        // the call is skipped; Thread::answer is its result
  handle_again,  // the host looks at the call again
  take_signal,   // the call is interrupted
  restart,       // a signal comes first, then the program makes the call again
};

struct TurnWait {};  // other threads go first
struct SleepWait {
  Address left = 0;  // gets the rest of the time if a signal comes first; 0: nothing does
};
struct FutexWait {
  bool shared = false;  // between processes
  Address address = 0;
  std::uint32_t value = 0;
  std::uint32_t bits = ~0U;
};
struct FileWait {  // for Thread::file
  short events = 0;
  int unread = -1;  // of a writer on a real stream socket: the bytes of its input when it began to wait
  int unsent = 0;   // of a writer on a real socket: how full its send buffer was then
};
struct PollWait {  // also of select()
  std::vector<pollfd> files;
};
struct EpollWait {};
struct ChildWait {
  pid_t id = -1;  // as for wait4()
  int options = 0;
};
struct VforkWait {
  const Process* child = nullptr;
};
struct SignalWait {
  std::uint64_t blocked = 0;
};
struct FifoWait {  // for its other end
  std::pair<dev_t, ino_t> file;
  int mode = 0;              // O_RDONLY or O_WRONLY
  bool was_stopped = false;  // so it may have missed the other end
};
struct RetryWait {  // the call is tried again after each of Machine::changes
  std::string_view what;
  const Process* holder = nullptr;  // of a record lock
};
struct IpcWait {};          // for a semaphore set or message queue of System V
struct ContinueWait {};     // its process is stopped
struct SpinWait {           // it has computed for long, and may spin until another thread does something
  std::uint64_t calls = 0;  // see Process
};
struct IdleWait {                     // it is in a loop that only another thread can end
  std::vector<std::uint64_t> states;  // hashes of its registers after each step of a turn
  std::uint64_t runs = 0;             // Machine::runs at its last turn
};
struct SyncWait {
  enum class Of : std::uint8_t { files, names, all };
  struct Part {
    std::string path{};  // on the real machine
    ino_t inode = 0;
    off_t from = 0, to = 0;
    bool only_data = false;
    Of what = Of::files;
  };

  std::vector<Part> parts{};
  std::uint64_t until = UINT64_MAX;  // a mark of the journal
};

using Awaited = std::variant<TurnWait, SleepWait, FutexWait, FileWait, PollWait, EpollWait, ChildWait, VforkWait,
                             SignalWait, FifoWait, RetryWait, IpcWait, ContinueWait, SpinWait, IdleWait, SyncWait>;

struct Wait {
  Awaited what{};  // it has not come when the wait begins
  core::Instant until = core::Instant::never();
  Resume at_end = Resume::answer;         // when the time is up
  long answer = 0;                        // then
  Resume when_ready = Resume::make_call;  // unless has_come() has set Thread::answer
  bool interruptible = true;              // by a signal
  bool restarts = true;                   // after a signal or a stop, as far as the row of its call says so
  bool keeps_file = false;                // Thread::file stays open, even if another thread closes its descriptor
};

inline Wait retry(RetryWait what) {
  return {.what = what, .when_ready = Resume::handle_again};
}

struct MakeCall {};              // the kernel makes it, with the arguments as they are now, and returns at once
struct CallMade {                // the kernel has made it already
  std::optional<long> result{};  // in place of the kernel's
};
struct Answer {    // it is skipped
  long value = 0;  // its result, or -errno
};
using Outcome = std::variant<MakeCall, CallMade, Answer, Wait>;

}  // namespace tools::program
