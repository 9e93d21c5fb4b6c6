// Calls functions of a stopped process, as a debugger does.
#pragma once

#include <optional>

#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {

// Only this thread runs, and it can do nothing but compute and write text. Afterwards the simulation cannot go on.
class FunctionCalls {
 public:
  // The thread's stack is free below `stack`.
  FunctionCalls(pid_t thread, Address stack);
  ~FunctionCalls() { write_registers(thread_, saved_); }
  FunctionCalls(const FunctionCalls&) = delete;
  FunctionCalls& operator=(const FunctionCalls&) = delete;

  Address push(const std::string& text);
  // `name`: see find_symbol(). No value: the function is missing, has crashed, or would wait for another thread.
  std::optional<std::uint64_t> call(std::string_view name, const std::array<std::uint64_t, 3>& arguments = {});
  [[nodiscard]] const std::string& written() const { return written_; }

 private:
  bool on_system_call(Registers registers);  // false: it cannot go on

  pid_t thread_;
  Registers saved_, base_;
  std::string written_;
};

}  // namespace tools::program
