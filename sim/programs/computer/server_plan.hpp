// What is started on one computer, with all placeholders replaced and all programs found.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/kernel/disk/node_directory.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::program {

struct ServerPlan {
  using Command = std::vector<std::string>;

  std::vector<Command> servers;
  Command adapter;  // empty: none
  std::vector<Command> setup;
  std::map<std::string, Command> requests;  // by type, with the placeholders of their fields
  std::vector<std::string> log_files;
  std::vector<std::string> environment;
  FirstFiles files;
};

// Its paths are those that the server sees. Throws BadInput.
ServerPlan server_plan(const sim::Scenario& scenario, core::Member member);

// Likewise, for a command line of the scenario whose placeholders describe this node.
ServerPlan::Command command_for(const sim::Scenario& scenario, core::Member member, const std::string& line);
std::string expanded_for(const sim::Scenario& scenario, core::Member member, const std::string& text);

sim::ThreadSwitches switches_of(const sim::Scenario& scenario, core::Member member);

// REQUIRES: the scenario has a `program`.
const std::string& program_of(const sim::Scenario& scenario, core::Member member);

}  // namespace tools::program
