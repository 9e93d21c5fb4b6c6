// Hands stopped processes over to another debugger.
#pragma once

#include "sim/kernel/state/machine.hpp"

namespace tools::program {

// While it lives they are stopped and not traced, and any child of the host may attach. Then they are killed.
class DetachedMachine {
 public:
  explicit DetachedMachine(const Machine& machine);
  ~DetachedMachine();
  DetachedMachine(const DetachedMachine&) = delete;
  DetachedMachine& operator=(const DetachedMachine&) = delete;

 private:
  std::set<pid_t> processes_;
};

// Runs a program on the host's terminal, and returns its exit code. Throws BadInput.
int run_on_terminal(std::vector<std::string> words, const std::string& directory);

}  // namespace tools::program
