// The part of a scenario that makes its nodes computers, and says what runs on them.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

using NamedTexts = std::vector<std::pair<std::string, std::string>>;

// All texts may have placeholders (placeholders.hpp).
struct ServerSetup {
  std::vector<std::string> commands;
  NamedTexts env, files;
  std::vector<std::string> copy{};   // paths from Servers::here
  std::vector<std::string> setup{};  // commands for a new directory
  std::vector<std::string> after{};  // the nodes that must be ready before this one begins
};

struct Servers {
  static constexpr std::size_t kMostNodes = 250;  // they share one subnet

  std::vector<ServerSetup> nodes;  // by member
  bool shared_localhost = false;   // 127.0.0.1 leads to the node that has the port
  std::string removal;             // the command for the fault `remove`; "": there is no such fault
  std::string here;                // the directory that {here} means; "": that of the file
  std::optional<Duration> restart_after{};
  NamedTexts requests{};  // `program` as a command line for each type of request
  std::string tested{};   // what {program} means without --program
  // Command lines as they were before {program} and {bellwether} were replaced, by what they have become.
  std::map<std::string, std::string> templates{};
};

// Each command line that runs on a node, with the node; for those of all nodes, the first.
void each_command(Scenario& scenario, Servers& servers, const auto& visit) {
  for (std::size_t i = 0; i < servers.nodes.size(); ++i) {
    const auto member = static_cast<Member>(i);
    for (std::string& command : servers.nodes[i].commands) visit(command, member);
    for (std::string& command : servers.nodes[i].setup) visit(command, member);
    if (i < scenario.test->program.size()) visit(scenario.test->program[i], member);
  }
  for (auto& [type, command] : servers.requests) visit(command, 0);
  if (!servers.removal.empty()) visit(servers.removal, 0);
  for (Fault& fault : scenario.faults)
    if (auto* run = std::get_if<RunCommand>(&fault.action))
      visit(run->command, run->who.front().who == Atom::Who::member ? run->who.front().member : Member{0});
}

bool has_setup(const Servers& servers);

// Both nodes are started by the same command lines. REQUIRES: the scenario has a test.
bool run_the_same(const Scenario& scenario, Member one, Member other);
// Clients and drawn faults wait for `setup`, `after` or `observe.ready`.
bool awaits_readiness(const Scenario& scenario);

constexpr std::string_view kListOfServers =
    "a list means several servers; write the words of one command on one line, as in `server: python3 node.py`";

// 10.0.0.1 for the first member.
constexpr std::uint32_t address_of(Member member) {
  return 0x0A000001U + member;
}
std::string address_text(std::uint32_t address);

}  // namespace sim
