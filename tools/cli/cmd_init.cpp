// `init`: a scenario to begin with.
#include <filesystem>
#include <iostream>

#include "sim/scenario/command_words.hpp"
#include "sim/scenario/write/yaml_text.hpp"
#include "tools/base/style.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/cli/node_project.hpp"
#include "tools/cli/project_files.hpp"

namespace tools {
namespace {

constexpr const char* kBuiltInStarter =
    R"(# The built-in protocol. For your own server: bellwether init -- python3 node.py {name}
version: 1
duration: 35s
nodes: 3                        # n1, n2 and n3
workload:
  - {submit: 10/s, chain: 3}    # events, which all nodes must deliver in one order; some depend on others
faults:
  - {at: 5s, crash: leader, for: 3s}
  - {at: 12s, partition: n1 n2 | n3, for: 3s}
expect:
  final_leader: highest
)";

constexpr const char* kServerStarterHead =
    R"(# Save this beside your server. `bellwether run FILE --store out` keeps what it prints, in out/latest/run.log.
version: 1
duration: 30s
nodes: 3                        # the hosts n1, n2 and n3, each with its own directory

# On n2: {name} is n2, {number} 2, {number0} 1, {address} 10.0.0.2, and {others:{name}:80} is n1:80,n3:80.
# {others...:{name}} gives n1 and n3 as separate arguments, and {others/;/:{name}} is n1;n3.
server: )";

constexpr const char* kServerStarterTail = R"(
# localhost: shared             # if the nodes call each other at 127.0.0.1
# network: {loss: 0%}           # else 1% of the packets are lost
# group: {quorum: none}         # if each side of a partition may elect a leader, as in Bully

observe:                        # regular expressions for its output
  never: ['{exception}', PANIC] # {exception} is any that it prints
  # files: [server.log]
  # ready: 'listening on'
  # leader: 'leader of term (?<epoch>\d+)'     # an election; or 'the coordinator is (?<leader>\w+)'
  # suspect: '(?<peer>\w+) has failed'         # a failure detector
  # trust: '(?<peer>\w+) is back'
  # deliver: 'applied (?<seq>\d+): (?<text>.*)'   # a sequencer

faults:                         # `bellwether fuzz FILE` adds others
  # - {at: 0s, input: {node: all, line: '{number}'}}                       # answers a prompt
  # - {every: 2s, until: 20s, input: {node: all, line: 'hello {event}'}}   # lines that all must deliver
  # - {at: 8s, run: {node: n1, command: ./client get a, prints: '^1$'}}
  # Try these one at a time. With a pattern for `leader`, that word can stand for n3.
  # - {at: 10s, crash: n3}                     # for good
  # - {at: 10s, crash: n3, for: 10s}           # it restarts
  # - {at: 10s, isolate: n3, for: 10s}         # a partition that heals
  # - {at: 10s, isolate: n3}                   # it falls silent, and no connection is reset
)";

// A single word is a whole command line. Braces need no quotes, since no shell reads it.
std::string server_line(const std::vector<std::string>& words) {
  if (words.size() == 1) return words.front();
  std::string line;
  for (const std::string& word : words)
    line += (line.empty() ? "" : " ") +
            (word.empty() || word.find_first_of(" \t\n'\"\\") != std::string::npos ? shell_word(word) : word);
  return line;
}

std::string lines_for_parts(const DirectoryParts& parts) {
  std::string lines = "copy:                           # files that it expects in its directory\n";
  for (const std::filesystem::path& entry : parts.copied) lines += "  - " + sentence_yaml(entry) + "\n";
  lines += "setup:                          # runs once, before the first start; copies of these would make that slow";
  for (const std::filesystem::path& entry : parts.node_modules)
    lines += "\n  - " + sentence_yaml(server_line({"ln", "-s", "{here}" / entry, "." / entry}));
  return lines;
}

std::string copy_and_setup_lines(const std::string& command) {
  const std::string rest =
      "                       # files that it expects in its directory; also as [peers.txt, conf]\n"
      "# setup: ./prepare              # runs once, before the first start";
  if (!uses_current_directory(command)) return "# copy: ." + rest;
  if (current_directory_fits_copy()) {
    const DirectoryParts parts = parts_of_current_directory();
    return parts.node_modules.empty() ? "copy: .  " + rest : lines_for_parts(parts);
  }
  std::cerr << "bellwether: this directory is too large to copy, or not all readable; list what the server needs under "
               "`copy`\n";
  return "# copy: ." + rest;
}

}  // namespace

void add_init(CLI::App& command, Invocation& /*invocation*/) {
  const auto words = std::make_shared<std::vector<std::string>>();
  const auto directory = std::make_shared<std::string>();
  const auto example = std::make_shared<std::string>("bully");
  CLI::Option* const server = command.add_option(
      "SERVER", *words, "After --: the command that starts your server (default: the built-in protocol)");
  CLI::Option* const node =
      command.add_option("--node", *directory, "Write a project with a node in C++ into this directory");
  node->type_name("DIR")->excludes(server);
  command.add_option("--example", *example, "That node: bully, sequencer or raft (default: bully)")
      ->type_name("NAME")
      ->needs(node);
  command.footer(
      "Examples:\n"
      "  bellwether init > first.yaml\n"
      "  bellwether init -- python3 node.py {name} {others:{name}} > mine.yaml\n"
      "  bellwether init --node my-raft --example raft\n"
      "Exit codes: 0 written, 2 bad usage.");
  command.callback([=] {
    if (*node) {
      write_node_project(*directory, *example);
      std::cout << "Next: cd " << shell_word(*directory) << " && make && bellwether run " << *example << ".yaml\n";
      return;
    }
    if (words->empty()) {
      std::cout << kBuiltInStarter;
      return;
    }
    const std::string line = server_line(*words);
    if (const auto parsed = sim::parse_command(line); !parsed.value) wrong_usage("init: " + parsed.problem);
    std::cout << kServerStarterHead << sentence_yaml(line) << '\n' << copy_and_setup_lines(line) << kServerStarterTail;
  });
}

}  // namespace tools
