// A stopped copy of a process, from which more copies are made. Nobody traces it between those, so that all threads of
// the host can use it.
#pragma once

#include <mutex>

#include "sim/kernel/tracee/launch.hpp"
#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {

class ParkedProcess {
 public:
  // `end_word`: what it has given to set_tid_address().
  // REQUIRES: it has one thread and only the descriptors 0 to 2, and stands at the end of a system call. It cannot run
  // on afterwards.
  ParkedProcess(pid_t original, Address end_word);
  ~ParkedProcess();
  ParkedProcess(const ParkedProcess&) = delete;
  ParkedProcess& operator=(const ParkedProcess&) = delete;

  // A process with this folder and these streams, which the calling thread traces. It stands where the original stood,
  // and leads a group of its own. 0: the machine does not allow it.
  pid_t copy(const LaunchOptions& options);

 private:
  [[nodiscard]] bool call(pid_t process, long number, const std::array<Address, 6>& arguments) const;
  [[nodiscard]] bool reopen(pid_t process, Address number, int of_host, Address mode) const;
  [[nodiscard]] pid_t fork_of(pid_t process) const;
  [[nodiscard]] bool tie_to_host() const;
  void park() const;

  Registers registers_;
  Address end_word_;
  Address robust_list_ = 0, robust_list_size_ = 0;
  pid_t id_ = 0;
  std::mutex mutex_;
};

}  // namespace tools::program
