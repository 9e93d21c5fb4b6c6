// What the whole program has, and the small first program (tools/cli/first) lacks. Each main() passes its own.
#pragma once

#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/base/commands.hpp"
#include "tools/runs/jobs/campaign.hpp"

namespace tools {

struct LaterCommand {
  std::string_view name;
  AddCommand* add;
};

// The functions are explained in tools/programs/launch and sim/programs/output.
struct Parts {
  std::span<const LaterCommand> commands;
  void (*attach_programs)(std::vector<sim::Scenario>& scenarios, const RunOptions& options);
  void (*check_patterns)(const sim::Scenario& scenario);
  Runner (*runner)(bool twice);
  std::optional<std::string> (*advice_on_model)(const sim::Scenario& scenario, std::uint64_t seed);
};

// The first program lacks this part. It ends with kExitCode, at which its launcher builds the whole program and starts
// that.
struct NotBuilt : std::runtime_error {
  static constexpr int kExitCode = 75;
  explicit NotBuilt(const std::string& what) : std::runtime_error{what + " is not built yet"} {}
};

}  // namespace tools
