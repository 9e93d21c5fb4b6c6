#include "tools/search/fuzz/program_paths.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include "sim/base/text/words.hpp"
#include "sim/programs/computer/copied_files.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/servers.hpp"
#include "tools/base/style.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// Programs of the system, such as /usr/bin/python3, are the same from everywhere: a path that leads through the root
// stays as it is.
std::string path_from(const fs::path& folder, const std::string& word, bool program) {
  const fs::path near = fs::path(word).lexically_relative(folder);
  fs::path up;
  for (fs::path at = folder; at.has_relative_path(); at = at.parent_path()) up /= "..";
  if (near.empty() || near.string().starts_with(up.string())) return word;
  return program && !near.has_parent_path() ? "./" + near.string() : near.string();
}

// A placeholder needs no quotes, and {program} must have none, since it may be several words: unless it is a script.
std::string written_word(const std::string& word, const std::string& before) {
  std::string plain = word;
  std::erase_if(plain, [](char one) { return one == '{' || one == '}'; });
  return shell_word(plain) == plain && !before.ends_with(" -c") ? word : shell_word(word);
}

// `file_of`: the whole path that a word may name, or "".
std::string words_from(const fs::path& file, const std::string& command, const auto& file_of) {
  const fs::path folder = fs::absolute(file).lexically_normal().parent_path();
  constexpr std::string_view here = sim::kHerePlaceholder;
  std::string line;
  const std::vector<std::string> words = sim::parse_command(command).value.value();
  for (const std::string& word : words) {
    std::error_code any_text;
    const std::string path = file_of(word);
    const std::string near =
        fs::is_regular_file(path, any_text) ? path_from(folder, path, &word == &words.front()) : path;
    const bool shows_it_is_a_file = near.starts_with("../") || line.empty();
    const std::string named = shows_it_is_a_file ? near : std::string{here} + "/" + near;
    const bool stays = near == path || (!shows_it_is_a_file && word.starts_with(here));
    line += (line.empty() ? "" : " ") + written_word(stays ? word : named, line);
  }
  return line;
}

// Whole paths stay, since a server would see a relative one under another name.
std::string server_command_from(const fs::path& file, const std::string& command, const fs::path& here) {
  return words_from(file, command, [&](const std::string& word) {
    const fs::path path = fs::path{sim::replaced(word, sim::kHerePlaceholder, here.native())}.lexically_normal();
    return word == (sim::kHerePlaceholder / path.lexically_relative(here)).native() ? path.native() : "";
  });
}

// `copy: .` fits any folder. So a saved failure also names one of its entries, at best one that the command has.
void name_landmark(sim::Servers& servers) {
  const sim::ServerSetup first = servers.nodes.front();
  if (first.copy != std::vector<std::string>{"."} || first.commands.empty()) return;
  const auto fit = [&](const fs::path& entry) {
    const auto is_named = [&](const fs::path& name) { return first.commands.front().find(name) != std::string::npos; };
    const std::string name = entry.filename();
    if (name.starts_with('.') || name.find('{') != std::string::npos || entry.extension() == ".yaml") return 0;
    if (program::is_left_out_of_copies(entry) || !fs::exists(entry)) return 0;
    return is_named(name) ? 3 : is_named(entry.stem()) ? 2 : fs::is_regular_file(entry) ? 1 : 0;
  };
  const std::set<fs::path> entries{fs::directory_iterator{servers.here}, {}};
  const auto best = std::ranges::max_element(entries, {}, [&](const fs::path& entry) {
    return std::pair{fit(entry), entry.native().size()};  // a short name is part of the command by chance
  });
  if (best == entries.end() || fit(*best) == 0) return;
  for (sim::ServerSetup& node : servers.nodes)
    if (node.copy == first.copy) node.copy.push_back(best->filename());
}

}  // namespace

std::string command_from(const fs::path& file, const std::string& command) {
  return words_from(file, command, [](const std::string& word) { return word.starts_with('/') ? word : ""; });
}

void name_commands_from(const fs::path& file, sim::Scenario& scenario) {
  if (std::string& command = scenario.expect.command; !command.empty()) command = command_from(file, command);
  if (!scenario.test) return;
  if (!scenario.servers) {
    for (std::string& command : scenario.test->program) command = command_from(file, command);
    return;
  }
  sim::Servers servers = *scenario.servers;
  each_command(scenario, servers, [&](std::string& command, core::Member /*member*/) {
    if (servers.templates.contains(command)) command = servers.templates.at(command);
    command = server_command_from(file, command, servers.here);
  });
  if (!servers.tested.empty()) servers.tested = server_command_from(file, servers.tested, servers.here);
  name_landmark(servers);
  servers.here = path_from(fs::absolute(file).lexically_normal().parent_path(), servers.here, false);
  if (servers.here == ".") servers.here.clear();
  scenario.servers = std::make_shared<const sim::Servers>(std::move(servers));
}

}  // namespace tools
