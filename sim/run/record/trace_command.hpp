// `expect.command`: a program of the user's that judges the records of a run.
#pragma once

#include <memory>
#include <optional>

#include "sim/scenario/scenario.hpp"

namespace sim {

class TraceCommand : public core::RecordSink {
 public:
  // Runs it, and ignores later records. Returns the details of its violation, if any.
  virtual std::optional<core::Details> judge() = 0;
};

// Several runs may begin at once, in different threads.
class CommandLauncher {
 public:
  virtual ~CommandLauncher() = default;
  // `directory`: has one for each node; "": the nodes have no files.
  [[nodiscard]] virtual std::unique_ptr<TraceCommand> begin(const Scenario& scenario, std::uint64_t seed,
                                                            const std::string& directory) const = 0;
};

}  // namespace sim
