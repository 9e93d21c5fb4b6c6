// Runs the `setup` of a node, starts its servers in order, and decides what follows when one ends.
#pragma once

#include "sim/programs/computer/node_programs.hpp"

namespace tools::program {

class Supervisor {
 public:
  explicit Supervisor(NodePrograms& node) : node_{node} {}  // which outlives this
  ~Supervisor();
  Supervisor(const Supervisor&) = delete;
  Supervisor& operator=(const Supervisor&) = delete;

  void start(core::Instant now, core::Effects& out);
  [[nodiscard]] core::Instant next_timer() const;
  void start_due(core::Instant now);
  void after_run(core::Instant now, core::Effects& out);  // throws BadInput if the set-up fails by itself

  void give_input(const std::string& line, bool at_each_start);  // in start_due(), once the first server runs
  void terminate();
  void end(core::Effects& out);  // of the run

 private:
  struct Server {
    std::shared_ptr<NodeProcess> process;  // null: it has ended
    core::Instant started;                 // in true time
    core::Instant restart_at = core::Instant::never();
    bool observed = false;  // the patterns follow its state
  };

  void plan_next_start(core::Instant now);
  Server start_server(std::size_t index, core::Instant now);
  void start_next(core::Instant now);
  void on_setup_end(core::Instant now, const NodeProcess::End& end, core::Effects& out);
  void continue_after_setup(core::Instant now);
  void on_server_end(core::Instant now, std::size_t index, const NodeProcess::End& end, core::Effects& out);
  [[nodiscard]] bool any_runs() const;

  NodePrograms& node_;
  std::shared_ptr<NodeProcess> setup_;  // the command that runs
  std::size_t setups_done_ = 0;
  std::vector<Server> servers_;  // those that were started
  core::Instant next_start_ = core::Instant::never();
  std::vector<std::string> input_;
  bool terminates_ = false;
};

}  // namespace tools::program
