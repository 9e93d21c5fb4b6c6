#include "tools/fuzz/program_paths.hpp"

#include <vector>

#include "sim/scenario/command_words.hpp"
#include "sim/scenario/servers.hpp"
#include "tools/base/style.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// Programs of the system, such as /usr/bin/python3, are the same from everywhere: a path that leads through the root
// stays as it is.
std::string path_from(const fs::path& folder, const std::string& word, bool program) {
  std::error_code error;
  if (!word.starts_with('/') || !fs::is_regular_file(word, error)) return word;
  const fs::path near = fs::path(word).lexically_relative(folder);
  fs::path up;
  for (fs::path at = folder; at.has_relative_path(); at = at.parent_path()) up /= "..";
  if (near.empty() || near.string().starts_with(up.string())) return word;
  return program && !near.has_parent_path() ? "./" + near.string() : near.string();
}

}  // namespace

std::string command_from(const fs::path& file, const std::string& command) {
  const fs::path folder = fs::absolute(file).lexically_normal().parent_path();
  std::string line;
  const std::vector<std::string> words = sim::parse_command(command).value.value();
  for (const std::string& word : words)
    line += (line.empty() ? "" : " ") + shell_word(path_from(folder, word, &word == &words.front()));
  return line;
}

void name_commands_from(const fs::path& file, sim::Scenario& scenario) {
  if (!scenario.test) return;
  for (std::string& command : scenario.test->program) command = command_from(file, command);
  if (!scenario.servers) return;
  sim::Servers servers = *scenario.servers;
  for (sim::ServerSetup& node : servers.nodes)
    for (std::string& command : node.commands) command = command_from(file, command);
  if (!servers.removal.empty()) servers.removal = command_from(file, servers.removal);
  if (!servers.command.empty()) servers.command = command_from(file, servers.command);
  scenario.servers = std::make_shared<const sim::Servers>(std::move(servers));
}

}  // namespace tools
