// A forked process of this program and a connection to it.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/time.hpp"

namespace tools {

class ChildProcess {
 public:
  ChildProcess() = default;
  ~ChildProcess() { kill(); }
  ChildProcess(ChildProcess&& other) noexcept
      : id_{std::exchange(other.id_, 0)},
        connection_{std::exchange(other.connection_, -1)},
        unsent_{std::exchange(other.unsent_, {})},
        sent_{std::exchange(other.sent_, 0)} {}
  ChildProcess& operator=(ChildProcess&&) = delete;

  // Forks. The new process runs `body` with its end of the connection, has no other file of this one open, and is
  // killed when this one ends. `name`: "n1". Throws std::system_error. REQUIRES: not started; `body` never returns.
  void start(const std::string& name, const std::function<void(int connection)>& body);
  // From start() until one of the functions below has found or made it ended.
  [[nodiscard]] bool started() const { return id_ != 0; }

  // Never waits: the process may itself wait for the caller. What does not fit into the connection is kept for the next
  // flush(). Does nothing if the process has ended.
  void send(std::string_view bytes);
  void flush();
  // Waits for a byte from the process. False: none came in time.
  [[nodiscard]] bool wait_for_byte(core::Duration at_most) const;

  // Stops the process (SIGSTOP) and waits until it stands still. Returns its exit status if it has ended instead.
  // REQUIRES: it is not suspended.
  std::optional<int> suspend();
  void resume() const;
  // Kills the process and waits until it is gone. Does nothing if it was not started.
  void kill();
  [[nodiscard]] pid_t pid() const { return id_; }
  // The exit status of a process that has ended by itself (see waitpid(2)), once.
  std::optional<int> exit_status();

 private:
  void forget();

  pid_t id_ = 0;  // 0: not started
  int connection_ = -1;
  std::string unsent_;  // its first `sent_` bytes have been sent
  std::size_t sent_ = 0;
};

}  // namespace tools
