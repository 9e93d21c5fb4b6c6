// What is started on one computer, with all placeholders replaced and all programs found.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/servers.hpp"

namespace tools::program {

struct ServerPlan {
  using Command = std::vector<std::string>;

  std::vector<Command> servers;
  Command adapter;  // empty: none
  Command removal;  // of this node, to be run at another
  std::vector<std::string> environment;
  sim::NamedTexts files;
};

// Its paths are those that the server sees. Throws BadInput.
ServerPlan server_plan(const sim::Scenario& scenario, core::Member member);

sim::ThreadSwitches switches_of(const sim::Scenario& scenario, core::Member member);

// REQUIRES: the scenario has a `program`.
const std::string& program_of(const sim::Scenario& scenario, core::Member member);

}  // namespace tools::program
