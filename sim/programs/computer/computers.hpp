// What the programs of one run are started on: a directory for each node and, with servers, a whole computer.
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/judge/verdict/note.hpp"
#include "sim/programs/actor/node_process.hpp"
#include "sim/programs/actor/program_output.hpp"
#include "sim/programs/actor/zygotes.hpp"
#include "sim/run/world/nodes.hpp"

namespace tools {

namespace program {
struct DiskImage;
}

// What the `setup` of a node has left in a run of its own.
struct SetupResult {
  std::shared_ptr<const program::DiskImage> disk;
  core::Instant end;
  int next_id;  // of a process
  program::Warnings warnings;
};
using SetupResults = std::map<core::Member, std::shared_ptr<const SetupResult>>;

class Computers : public sim::Hardware {
 public:
  virtual std::unique_ptr<sim::Actor> start(const sim::NodeStart& start) = 0;
  virtual void on_uncounted_time(core::Duration /*time*/) {}         // see sim::Observer
  [[nodiscard]] virtual bool are_starting() const { return false; }  // see sim::Nodes
  // The time is over: judges what a further request could repair. Returns notes for the verdict.
  virtual sim::Notes end_time() { return {}; }
  // The run is over: records what can be known only now. Likewise.
  virtual sim::Notes end() { return {}; }
  [[nodiscard]] virtual std::vector<sim::RuleAccount> accounts() const { return {}; }  // of the patterns
  [[nodiscard]] virtual core::Instant ready_at() const { return {}; }                  // see sim::Readiness
  [[nodiscard]] virtual core::Instant started_at() const { return {}; }                // likewise

  struct NodeFiles {
    std::filesystem::path directory;
    std::filesystem::path outside;  // stands for /, and has what the node has written elsewhere
  };
  virtual NodeFiles files_of(core::Member member) = 0;  // they need not exist

  virtual bool has_used_network(core::Member /*member*/) { return false; }
  // After a run that had only this node's setup. No value: that has not ended, or has done more than leave files.
  virtual std::optional<SetupResult> setup_result(core::Member /*member*/) { return std::nullopt; }
};

struct ComputerRun {
  const sim::Scenario& scenario;
  std::uint64_t seed;
  sim::RunParts parts;
  std::filesystem::path
      directory;  // empty at first, and without links in its path. Servers get one in it for each node's name
  ProgramOutput& output;
  program::Zygotes* zygotes = nullptr;  // null: all starts are fresh
  SetupResults setups{};                // in place of the first setup of these nodes
  RealKernel* kernel = nullptr;         // null: virtual time

  [[nodiscard]] std::filesystem::path disk_of(core::Member node) const {
    return kernel != nullptr ? kernel->disk_of(node) : directory;
  }
};

inline core::Rng random_for(std::uint64_t seed, const sim::NodeStart& start) {
  return core::Rng::stream(seed, core::Purpose::node, {start.member, start.incarnation});
}

// Throws BadInput. REQUIRES: the scenario has a test; all that `run` refers to outlives the computers.
std::unique_ptr<Computers> make_computers(const ComputerRun& run);

// Throws BadInput if a server is missing, or a pattern is wrong.
void check_servers(const sim::Scenario& scenario);

struct CommandResult {
  int code = 0;        // 128 + N after signal N
  std::string output;  // the beginning of its stdout and stderr
};
// Runs an ordinary program in real time, beside the simulations of other threads. `meanwhile` may throw, which ends it.
// Throws BadInput if it cannot be started, or takes more than a minute.
CommandResult run_command(const std::vector<std::string>& words, const std::filesystem::path& directory,
                          const std::function<void()>& meanwhile);

}  // namespace tools
