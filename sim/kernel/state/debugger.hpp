// What `debug` sees of the machines of a run. It may take one over in any of these calls, and then throws.
#pragma once

#include <functional>
#include <optional>

#include "core/base/time.hpp"
#include "sim/kernel/state/wait.hpp"

namespace tools::program {

struct Call;
struct Machine;

class Debugger {
 public:
  // Runs the machine at a time, and returns when it would go on.
  using Step = std::function<core::Instant(core::Instant)>;

  virtual ~Debugger() = default;
  virtual void on_start(Machine& machine, Step step) = 0;
  virtual void on_stop(const Machine& machine) = 0;  // does not throw
  // A value: the call is not made.
  virtual std::optional<Outcome> on_call(const Call& call) = 0;
  // The signal is about to end the thread's process.
  virtual void on_fatal_signal(const Call& call, int signal) = 0;
};

}  // namespace tools::program
