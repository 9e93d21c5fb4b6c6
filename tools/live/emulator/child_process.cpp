#include "tools/live/emulator/child_process.hpp"

#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <system_error>
#include <thread>
#include <utility>

namespace tools {
namespace {

constexpr std::chrono::microseconds kBetweenStops{100};

// waitpid() that goes on after signals.
void wait_for(pid_t process) {
  while (waitpid(process, nullptr, 0) < 0 && errno == EINTR) {
  }
}

// Closes all but the three standard streams and this one. A forked process inherits every open file: the ports of this
// run and of others in the same program, and their connections.
void close_all_but(int connection) {
  const auto kept = static_cast<unsigned>(connection);
  if (kept > STDERR_FILENO + 1) close_range(STDERR_FILENO + 1, kept - 1, 0);
  close_range(kept + 1, ~0U, 0);
}

}  // namespace

void ChildProcess::start(const std::string& name, const std::function<void(int connection)>& body) {
  int pair[2] = {-1, -1};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) != 0)
    throw std::system_error(errno, std::generic_category(), "no connection to the process of " + name);
  id_ = fork();
  if (id_ == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    prctl(PR_SET_NAME, ("bellwether " + name).c_str());
    std::signal(SIGINT, SIG_IGN);  // the parent handles Ctrl-C
    std::signal(SIGTERM, SIG_DFL);
    close_all_but(pair[1]);
    body(pair[1]);
    _exit(EXIT_FAILURE);
  }
  close(pair[1]);
  connection_ = pair[0];
  if (id_ > 0) return;
  forget();
  throw std::system_error(errno, std::generic_category(), "no process for " + name);
}

void ChildProcess::send(std::string_view bytes) {
  if (connection_ < 0) return;
  unsent_ += bytes;
  flush();
}

// What has been sent leaves the buffer once it is half of it: that costs less than to move the rest each time.
void ChildProcess::flush() {
  while (sent_ < unsent_.size()) {
    const ssize_t sent =
        ::send(connection_, unsent_.data() + sent_, unsent_.size() - sent_, MSG_NOSIGNAL | MSG_DONTWAIT);
    if (sent < 0 && errno == EINTR) continue;
    if (sent < 0) break;  // the connection is full, or the process has ended
    sent_ += static_cast<std::size_t>(sent);
  }
  if (2 * sent_ > unsent_.size()) unsent_.erase(0, std::exchange(sent_, 0));
}

bool ChildProcess::wait_for_byte(core::Duration at_most) const {
  pollfd ready{.fd = connection_, .events = POLLIN, .revents = 0};
  char byte = 0;
  return poll(&ready, 1, static_cast<int>(at_most.ns / 1'000'000)) == 1 && recv(connection_, &byte, 1, 0) == 1;
}

// The SIGSTOP is repeated, since a SIGCONT discards it: `timeout` and a shell's `fg` send that to the process group.
std::optional<int> ChildProcess::suspend() {
  int status = 0;
  do {
    ::kill(id_, SIGSTOP);
    std::this_thread::sleep_for(kBetweenStops);
  } while (waitpid(id_, &status, WUNTRACED | WNOHANG) == 0);
  if (WIFSTOPPED(status)) return std::nullopt;
  forget();
  return status;
}

void ChildProcess::resume() const {
  ::kill(id_, SIGCONT);
}

void ChildProcess::kill() {
  if (id_ == 0) return;
  ::kill(id_, SIGKILL);
  wait_for(id_);
  forget();
}

std::optional<int> ChildProcess::exit_status() {
  int status = 0;
  if (id_ == 0 || waitpid(id_, &status, WNOHANG) != id_) return std::nullopt;
  forget();
  return status;
}

void ChildProcess::forget() {
  id_ = 0;
  if (connection_ >= 0) close(connection_);
  connection_ = -1;
  unsent_.clear();
  sent_ = 0;
}

}  // namespace tools
