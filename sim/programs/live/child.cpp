#include "sim/programs/live/child.hpp"

#include <sched.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <array>
#include <csignal>
#include <cstring>

#include "core/base/bad_input.hpp"
#include "sim/programs/live/host.hpp"

namespace tools::live {
namespace {

// Each of the two processes sends one.
struct ChildReport {
  pid_t id = 0;
  std::array<char, 1000> problem{};
};

[[noreturn]] void become_child(int channel, const Child::Step& enter, const Child::Step& prepare,
                               const Child::Step& run) {
  ChildReport report;
  try {
    enter();
    report.id = checked(syscall(SYS_clone, CLONE_PARENT | SIGCHLD, 0, 0, 0, 0), "a new process");
    if (report.id == 0) prepare();
  } catch (const std::exception& error) {
    std::strncpy(report.problem.data(), error.what(), report.problem.size() - 1);
  }
  const bool has_parent = send(channel, &report, sizeof report, MSG_NOSIGNAL) > 0;
  close_range(3, ~0U, 0);
  if (has_parent && report.id == 0 && report.problem[0] == '\0') run();
  _exit(127);
}

}  // namespace

Child::Child(const Step& enter, const Step& prepare, const Step& run) {
  Channel reports;
  const pid_t between = checked(fork(), "a new process");
  if (between == 0) {
    reports.near = {};
    become_child(reports.far.get(), enter, prepare, run);
  }
  reports.far = {};
  waitpid(between, nullptr, 0);
  std::string problem;
  ChildReport report;
  for (int count = 0; count < 2 && read(reports.near.get(), &report, sizeof report) > 0; ++count) {
    id_ = std::max(id_, report.id);
    problem += report.problem.data();
  }
  if (id_ > 0 && !problem.empty()) waitpid(id_, nullptr, 0);
  if (id_ <= 0 || !problem.empty()) throw BadInput(problem.empty() ? "live: a new process was killed" : problem);
  pidfd_ = Descriptor{checked(syscall(SYS_pidfd_open, id_, 0), "pidfd_open")};
}

Child::~Child() {
  kill(id_, SIGKILL);
  waitpid(id_, nullptr, 0);
}

Channel::Channel() {
  std::array<int, 2> ends{};
  checked(socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()), "socketpair");
  near = Descriptor{ends[0]};
  far = Descriptor{ends[1]};
}

void Channel::become_stdin() const {
  checked(setpgid(0, 0), "setpgid");
  for (const int stream : {0, 1, 2}) dup2(far.get(), stream);
  for (const int signal : {SIGHUP, SIGINT, SIGTERM}) std::signal(signal, SIG_IGN);
}

}  // namespace tools::live
