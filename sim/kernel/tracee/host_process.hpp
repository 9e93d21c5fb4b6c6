// Starts an ordinary command, collects its output and waits for it. It runs in real time, and is not traced.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/kernel/tracee/descriptor.hpp"

namespace tools::program {

constexpr int kDevNull = -1;

struct HostCommand {
  std::vector<std::string> words;
  std::vector<int> files{};        // become its 0, 1, 2, ..., and it has no others; empty: it inherits them
  std::filesystem::path folder{};  // empty: the present one
  std::optional<std::vector<std::string>> environment{};  // no value: that of this process
  bool leads_group = false;
};

struct HostPipe {
  HostPipe();  // throws BadInput
  Descriptor reader, writer;
};

// The process ends with this object, and so does the group that it leads.
class HostProcess {
 public:
  explicit HostProcess(HostCommand command);  // throws BadInput
  explicit HostProcess(pid_t child) : id_{child} {}
  ~HostProcess() { end(); }
  HostProcess(const HostProcess&) = delete;
  HostProcess& operator=(const HostProcess&) = delete;

  // Gives `take` what has arrived at `output`, which may be nothing, at least every 20 ms. True: the process has ended.
  // False: `take` has returned false before that.
  bool collect(const HostPipe& output, const std::function<bool(std::string_view)>& take) const;

  // Both return the status of waitpid(), or -1 if SIGCHLD is ignored.
  int end();   // kills what still runs
  int wait();  // a signal that this process handles becomes a SIGTERM for that one

 private:
  [[nodiscard]] bool has_ended() const;

  pid_t id_ = 0;  // 0: it has been waited for
};

// As a shell tells a status of waitpid(): 128 + N after signal N.
int exit_code_of(int status);

}  // namespace tools::program
