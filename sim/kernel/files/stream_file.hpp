// Files that are real, and at which a call can wait. It waits with the host, not in the kernel.
#pragma once

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

// An eventfd, pidfd, epoll instance, message queue or device: a call transfers all or nothing.
class EventFile final : public File {
 public:
  [[nodiscard]] std::string_view kind() const override { return "event file"; }
  Outcome read(const Call& call) override;
  Outcome write(const Call& call) override;
  Outcome control(const Call& call) override;
};

// Or a FIFO.
class Pipe final : public File {
 public:
  [[nodiscard]] std::string_view kind() const override { return "pipe"; }
  Outcome read(const Call& call) override;
  Outcome write(const Call& call) override;
};

// For a server, a Unix socket.
class RealSocket final : public File {
 public:
  [[nodiscard]] std::string_view kind() const override { return "socket"; }
  Outcome read(const Call& call) override;
  Outcome write(const Call& call) override;
  static Outcome connect(const Call& call);  // it waits while the backlog is full
};

// See attempt(). The file of the first argument has O_NONBLOCK meanwhile.
long attempt_without_waiting(const Call& call);

// Linux also wakes a writer when its socket gets input or is shut down, which poll() does not report as room.
// A writer that a signal wakes first fills the room that there is.
bool wakes_writer(const Call& call, const OpenFile& open, const FileWait& wait);

}  // namespace tools::program
