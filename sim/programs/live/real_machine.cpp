#include "sim/programs/live/real_machine.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <linux/securebits.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <csignal>
#include <fstream>

#include "sim/kernel/system/fixed_files.hpp"
#include "sim/programs/live/host.hpp"

namespace tools::live {
namespace {

constexpr int kSpaces = CLONE_NEWPID | CLONE_NEWNS | CLONE_NEWUTS | CLONE_NEWIPC;
// Concerns the namespace of the process that uses it. A kernel without checkpoint support lacks it.
constexpr const char* kLastIdFile = "/proc/sys/kernel/ns_last_pid";

// For process 1 of a namespace, -1 means all others in that namespace. When it ends, the kernel kills them.
void serve_as_first(bool has_namespaces) {
  std::signal(SIGCHLD, SIG_IGN);
  for (char signal = 0; read(STDIN_FILENO, &signal, 1) == 1 && has_namespaces && getpid() == 1;) {
    while (kill(-1, signal) == 0 && signal == SIGKILL) usleep(200);
    pid_t last_id = 0;
    std::ifstream{kLastIdFile} >> last_id;
    if (write(STDOUT_FILENO, &last_id, sizeof last_id) < 0) break;
  }
  if (!has_namespaces) kill(-getpid(), SIGKILL);
}

// Across exec. They reach only the node's own network, and its private view of the files.
void keep_privileges() {
  constexpr std::array kKept{CAP_NET_ADMIN, CAP_NET_RAW, CAP_NET_BIND_SERVICE, CAP_DAC_OVERRIDE};
  std::uint32_t bits = 0;
  for (const int capability : kKept) bits |= 1U << capability;
  prctl(PR_SET_SECUREBITS, SECBIT_NO_SETUID_FIXUP, 0, 0, 0);  // so that they count for access(), too
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  const std::array<__user_cap_data_struct, 2> sets{{{bits, bits, bits}, {}}};
  checked(syscall(SYS_capset, &header, sets.data()), "capset");
  for (const int capability : kKept) prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, capability, 0, 0);
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
}

}  // namespace

RealMachine::RealMachine(const std::string& name, pid_t last_id, const RootPlan& plan, const Port* port)
    : port_{port},
      last_id_{last_id},
      directory_{plan.directory},
      open_directory_{checked(open(directory_.c_str(), O_PATH | O_CLOEXEC), directory_)},
      first_{[&] {
               if (port == nullptr) return;
               checked(setns(port->network.get(), CLONE_NEWNET), "setns");
               checked(unshare(kSpaces), "unshare");
             },
             [&] {
               control_.become_stdin();
               if (port == nullptr) return;
               checked(sethostname(name.data(), name.size()), "the host name");
               std::ofstream{kLastIdFile} << last_id;
               enter_root(plan);
             },
             [&] { serve_as_first(port != nullptr); }} {
  control_.far = {};
}

RealMachine::~RealMachine() {
  kill(-first_.id(), SIGKILL);
}

void RealMachine::enter() const {
  if (port_ != nullptr) checked(setns(first_.pidfd(), kSpaces | CLONE_NEWNET), "setns");
}

void RealMachine::prepare() const {
  std::filesystem::current_path(port_ != nullptr ? program::kNodeDirectory : directory_.native());
  checked(port_ != nullptr ? setsid() : setpgid(0, first_.id()), "a group of processes");
  if (port_ == nullptr) return;
  checked(setns(port_->user.get(), CLONE_NEWUSER), "setns");
  keep_privileges();
}

void RealMachine::signal_all(int signal) {
  if (port_ == nullptr) {
    killed_ = killed_ || signal == SIGKILL;
    kill(-first_.id(), signal);
    kill(first_.id(), SIGCONT);
    return;
  }
  const char number = static_cast<char>(signal);
  checked(write(control_.near.get(), &number, 1), "process 1 of a node");
  checked(read(control_.near.get(), &last_id_, sizeof last_id_), "process 1 of a node");
}

bool RealMachine::is_usable() const {
  struct stat directory {};
  return !killed_ && fstat(open_directory_.get(), &directory) == 0 && directory.st_nlink > 0;
}

}  // namespace tools::live
