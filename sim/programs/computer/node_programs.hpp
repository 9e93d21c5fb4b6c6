// What all programs of a computer share from a start to a crash: their machine, and the log.
#pragma once

#include <memory>

#include "sim/programs/computer/computer.hpp"
#include "sim/programs/computer/log_files.hpp"

namespace tools::program {

class NodePrograms {
 public:
  static constexpr std::size_t kMostOutput = 64 << 20;  // bytes, of all servers in a run
  // The bytes that it takes to keep a line.
  static std::size_t cost_of(const std::string& line) { return line.size() + 100; }

  // REQUIRES: site and computer outlive this.
  NodePrograms(Site& of, Computer& on, core::Member member, core::Rng numbers);
  ~NodePrograms();
  NodePrograms(const NodePrograms&) = delete;
  NodePrograms& operator=(const NodePrograms&) = delete;

  ProgramOptions options_for(const ServerPlan::Command& command);
  // Throws BadInput. `on_terminal`: see ProgramOptions.
  std::shared_ptr<NodeProcess> start(const ServerPlan::Command& command, core::Instant now, bool on_terminal = true);
  void adopt(std::shared_ptr<NodeProcess> first) { first_ = std::move(first); }  // which was started elsewhere

  void run(core::Instant now);
  [[nodiscard]] core::Instant next_wakeup() const { return first_ ? first_->next_wakeup() : core::Instant::never(); }
  void set_wall_clock(core::Duration ahead);
  [[nodiscard]] core::Duration wall_clock() const { return wall_clock_ahead_; }

  // Reports a flood, whose lines are not kept.
  std::vector<std::string> take_printed(NodeProcess& process, core::Effects& out);
  // Both return true if a line has said something about the node's role, deliveries or states. Patterns do not
  // see the lines of a set-up.
  bool log(const std::vector<std::string>& lines, core::Effects& out);
  bool read_log_files(core::Effects& out);
  void report_flood(const std::string& what, core::Effects& out);

  Site& site;
  Computer& computer;
  const core::Member self;
  core::Rng random;

 private:
  core::Duration wall_clock_ahead_;
  LineTrigger trigger_;
  LogFiles files_;
  std::shared_ptr<NodeProcess> first_;  // keeps the machine
};

}  // namespace tools::program
