#include "sim/programs/live/real_process.hpp"

#include <fcntl.h>
#include <pty.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include <csignal>
#include <cstring>
#include <fstream>

#include "sim/base/text/words.hpp"
#include "sim/kernel/tracee/launch.hpp"
#include "sim/kernel/tracee/search_path.hpp"
#include "sim/programs/live/host.hpp"

namespace tools::live {
namespace {

struct Pipe {
  Descriptor reader, writer;
};

// On a terminal, libraries hold no lines back.
Pipe open_pipe(bool terminal = false) {
  std::array<int, 2> ends{};
  termios raw{};
  cfmakeraw(&raw);
  checked(terminal ? openpty(&ends[0], &ends[1], nullptr, &raw, nullptr) : pipe2(ends.data(), O_CLOEXEC), "a pipe");
  return {Descriptor{ends[0]}, Descriptor{ends[1]}};
}

// Closes the file at its end.
void read_some(Descriptor& file, program::LineSplitter& lines) {
  constexpr int kMostReads = 64;
  std::array<char, 16 << 10> bytes;
  for (int count = 0; file && count < kMostReads; ++count) {
    const ssize_t size = read(file.get(), bytes.data(), bytes.size());
    if (size < 0 && errno == EAGAIN) return;
    if (size <= 0)
      file = {};
    else
      lines.add({bytes.data(), static_cast<std::size_t>(size)});
  }
}

// A thread that waits in read() holds the terminal's lock, so that even a read of nothing would block.
bool has_reader(const Descriptor& master) {
  const Descriptor terminal{ioctl(master.get(), TIOCGPTPEER, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC)};
  char none = 0;
  return terminal && read(terminal.get(), &none, 0) < 0 && errno == EAGAIN;
}

// A shell without a handler would just die, and take its children with it.
void send_sigterm(pid_t id) {
  const std::string files = "/proc/" + std::to_string(id) + "/task/" + std::to_string(id);
  std::ifstream status{files + "/status"};
  std::string name;
  std::uint64_t caught = 0;
  for (std::string word; status >> word;) {
    if (word == "Name:") status >> name;
    if (word == "SigCgt:") status >> std::hex >> caught;
  }
  std::ifstream children{files + "/children"};
  if (!name.ends_with("sh") || (caught >> (SIGTERM - 1)) % 2 != 0 || children.peek() == EOF) {
    kill(id, SIGTERM);
    return;
  }
  for (pid_t child = 0; children >> child;) send_sigterm(child);
}

}  // namespace

RealProcess::RealProcess(const ProgramOptions& options, const RealMachine& machine, NodeProcesses& node)
    : node_{node}, on_terminal_{options.on_terminal} {
  std::vector<std::string> command = options.command;
  std::vector<std::string> environment = options.environment;
  if (environment.empty()) {
    environment = program::make_environment();
    command[0] = program::find_program(command[0], program::programs_path().c_str());
  }
  Pipe input = open_pipe(on_terminal_);
  if (on_terminal_) std::swap(input.reader, input.writer);  // this process keeps the master
  Pipe output = open_pipe(on_terminal_);
  Pipe errors = open_pipe();
  const auto prepare = [&] {
    machine.prepare();
    dup2(input.reader.get(), STDIN_FILENO);
    dup2(output.writer.get(), STDOUT_FILENO);
    dup2((on_terminal_ ? output : errors).writer.get(), STDERR_FILENO);
    for (int signal = 1; signal < NSIG; ++signal) std::signal(signal, SIG_DFL);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    prctl(PR_SET_TIMERSLACK, 50'000);  // the usual one
  };
  const auto run = [&] {
    execve(command[0].c_str(), sim::pointers_to(command).data(), sim::pointers_to(environment).data());
    dprintf(STDERR_FILENO, "%s cannot be started: %s\n", command[0].c_str(), strerror(errno));
  };
  child_.emplace([&] { machine.enter(); }, prepare, run);
  input_ = std::move(input.writer);
  output_ = std::move(output.reader);
  errors_ = std::move(errors.reader);
  for (const Descriptor* file : {&input_, &output_, &errors_}) fcntl(file->get(), F_SETFL, O_NONBLOCK);
  node.all.push_back(this);
}

RealProcess::~RealProcess() {
  if (!end_) node_.before_stop();
  kill(-child_->id(), SIGKILL);
  node_.all.remove(this);
}

void RealProcess::add_awaited(std::vector<pollfd>& files) const {
  if (end_) return;
  for (const int file : {output_.get(), errors_.get(), child_->pidfd()}) files.push_back({file, POLLIN, 0});
  if (!unwritten_.empty()) files.push_back({input_.get(), POLLOUT, 0});
}

// It is not reaped yet, so that no other process gets its id.
void RealProcess::exchange(core::Instant now) {
  if (end_) return;
  write_some();
  siginfo_t how{};
  if (waitid(P_PID, static_cast<id_t>(child_->id()), &how, WEXITED | WNOHANG | WNOWAIT) == 0 && how.si_pid != 0) {
    end_ = how.si_code == CLD_EXITED ? End{.code = how.si_status} : End{.signal = how.si_status};
    kill(-child_->id(), SIGKILL);
  }
  const std::size_t size_before = printed_.rest().size();
  read_some(output_, printed_);
  if (printed_.rest().size() > size_before) {
    last_output_ = std::chrono::steady_clock::now();
    waits_for_input_ = false;
  }
  read_some(errors_, logged_);
  has_printed_ = has_printed_ || has_unfinished_line();
  for (std::string& line : end_ || logged_.too_long() ? logged_.take_rest() : logged_.take())
    log_.push_back({now, std::move(line)});
}

// One thread may wait for input while another prints a line in pieces, so the output must have paused.
void RealProcess::check_input() {
  constexpr std::chrono::milliseconds kPause{100};
  waits_for_input_ = on_terminal_ && std::chrono::steady_clock::now() > last_output_ + kPause && has_reader(input_);
}

void RealProcess::write_line(std::string line) {
  was_asked_ = true;
  unwritten_ += line + '\n';
  write_some();
}

void RealProcess::write_some() {
  if (unwritten_.empty()) return;
  const ssize_t size = write(input_.get(), unwritten_.data(), unwritten_.size());
  if (size >= 0) unwritten_.erase(0, static_cast<std::size_t>(size));
  if (size < 0 && errno != EAGAIN) unwritten_.clear();
}

void RealProcess::terminate() {
  node_.before_stop();
  send_sigterm(child_->id());
}

}  // namespace tools::live
