// The commands of `run` and `removal`, which run beside the servers and may end.
#pragma once

#include <list>

#include "sim/programs/computer/node_programs.hpp"

namespace tools::program {

class OperatorCommands {
 public:
  explicit OperatorCommands(NodePrograms& node) : node_{node} {}  // which outlives this
  ~OperatorCommands();
  OperatorCommands(const OperatorCommands&) = delete;
  OperatorCommands& operator=(const OperatorCommands&) = delete;

  // `subject`: the node that its placeholders describe.
  void start(core::Instant now, const sim::RunCommand& run, core::Member subject);
  void after_run(core::Effects& out);
  void end(core::Effects& out);  // of the run

 private:
  struct Running {
    std::shared_ptr<NodeProcess> process;
    sim::RunCommand run;
    bool awaits_line = false;
    std::string printed{};  // its first lines
  };

  void take(Running& command, const std::vector<std::string>& lines, core::Effects& out);
  void report_missing(const Running& command, const std::string& how, core::Effects& out) const;
  [[nodiscard]] std::string name_of(const Running& command) const;

  NodePrograms& node_;
  std::list<Running> running_;
};

}  // namespace tools::program
