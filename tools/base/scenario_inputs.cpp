// files_of() of scenario_files.hpp.
#include <filesystem>
#include <set>

#include "sim/base/text/words.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/servers.hpp"
#include "tools/base/scenario_files.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// As in `--config=FILE`, a list of paths, or the text of `sh -c`.
std::vector<std::string> pieces_of(const std::string& text) {
  constexpr std::string_view kSeparators = " \t\n=,:;'\"<>|&()@";
  std::vector<std::string> pieces;
  for (std::size_t begin = text.find_first_not_of(kSeparators); begin != std::string::npos;) {
    const std::size_t end = text.find_first_of(kSeparators, begin);
    pieces.push_back(text.substr(begin, end - begin));
    begin = text.find_first_not_of(kSeparators, end);
  }
  return pieces;
}

// The real files that the commands and servers of one scenario name.
class NamedFiles {
 public:
  NamedFiles(const sim::Scenario& scenario, std::set<std::string>& found)
      : scenario_{scenario},
        beside_{fs::path{scenario.file}.parent_path()},
        here_{beside_ / (scenario.servers ? scenario.servers->here : "") / "."},
        found_{found} {}

  void add_all() {
    add_command(scenario_.expect.command, 0);
    if (scenario_.servers) return add_servers();
    if (!scenario_.test) return;
    for (const std::string& command : scenario_.test->program) add_command(command, 0);
  }

 private:
  void add_servers() {
    sim::Scenario scenario = scenario_;
    sim::Servers servers = *scenario_.servers;
    std::set<std::string> commands;
    each_command(scenario, servers,
                 [&](const std::string& command, core::Member /*member*/) { commands.insert(command); });
    for (core::Member member = 0; member < servers.nodes.size(); ++member) {
      const sim::ServerSetup& node = servers.nodes[member];
      for (const std::string& command : commands) add_command(command, member);
      for (const auto& [name, value] : node.env) add_paths_in(expanded(value, member));
      for (const auto& [name, text] : node.files) add_paths_in(expanded(text, member));
      for (const std::string& copied : node.copy)
        found_.insert(here_ / sim::replaced(expanded(copied, member), sim::kHerePlaceholder, "."));
    }
  }

  void add_command(const std::string& command, core::Member member) {
    const auto words =
        sim::parse_command(expanded(sim::with_listed_arguments(command, scenario_.group, member), member));
    for (const std::string& word : words.value.value_or(std::vector<std::string>{})) {
      add_file(word);
      add_paths_in(word);
    }
  }

  // A relative path within a text counts from the node's own directory.
  void add_paths_in(const std::string& text) {
    for (const std::string& piece : pieces_of(text))
      if (piece.starts_with('/') || piece.starts_with(sim::kHerePlaceholder)) add_file(piece);
  }

  void add_file(const std::string& word) {
    const fs::path file = word.starts_with(sim::kHerePlaceholder)
                              ? here_ / sim::replaced(word, sim::kHerePlaceholder, ".")
                              : beside_ / word;
    if (std::error_code any_text; fs::is_regular_file(file, any_text)) found_.insert(file);
  }

  [[nodiscard]] std::string expanded(const std::string& text, core::Member member) const {
    return scenario_.servers ? sim::expand_placeholders(text, scenario_.group, member) : text;
  }

  const sim::Scenario& scenario_;
  fs::path beside_, here_;
  std::set<std::string>& found_;
};

}  // namespace

std::vector<std::string> files_of(const std::vector<sim::Scenario>& scenarios) {
  std::vector<std::string> files;
  std::set<std::string> named;
  for (const sim::Scenario& scenario : scenarios) {
    files.push_back(scenario.file);
    files.insert(files.end(), scenario.included.begin(), scenario.included.end());
    NamedFiles{scenario, named}.add_all();
  }
  files.insert(files.end(), named.begin(), named.end());
  return files;
}

}  // namespace tools
