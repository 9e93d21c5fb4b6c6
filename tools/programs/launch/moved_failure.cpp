#include "tools/programs/launch/moved_failure.hpp"

#include <algorithm>
#include <fstream>
#include <vector>

#include "core/base/bad_input.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/servers.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

struct NamedFile {
  fs::path path;        // from the folder of the scenario
  std::string written;  // the text in the scenario that leads there
};

NamedFile file_from_here(const std::string& here, const std::string& path) {
  return {(fs::path{here} / path).lexically_normal(), here.empty() ? path : "here: " + here};
}

// Saved failures name their files in these ways: see program_paths.hpp. A server's `setup` may make its program.
void add_files(const std::string& command, const sim::Scenario& scenario, std::vector<NamedFile>& files) {
  const std::string from_here = std::string{sim::kHerePlaceholder} + "/";
  const auto words = sim::parse_command(command).value.value_or(std::vector<std::string>{});
  for (const std::string& word : words) {
    if (word.find('{', 1) != std::string::npos) continue;
    if (word.starts_with(from_here))
      files.push_back(file_from_here(scenario.servers ? scenario.servers->here : "", word.substr(from_here.size())));
    else if (word.starts_with("../") || (&word == words.data() && word.starts_with("./") && !scenario.servers))
      files.push_back({word, word});
  }
}

std::vector<NamedFile> named_files(sim::Scenario scenario) {
  std::vector<NamedFile> files;
  if (scenario.servers) {
    sim::Servers servers = *scenario.servers;
    each_command(scenario, servers,
                 [&](const std::string& command, core::Member /*member*/) { add_files(command, scenario, files); });
    add_files(servers.tested, scenario, files);
    for (const std::string& copy : servers.nodes.front().copy)
      if (copy != "." && copy.find('{') == std::string::npos) files.push_back(file_from_here(servers.here, copy));
  } else if (scenario.test) {
    for (const std::string& command : scenario.test->program) add_files(command, scenario, files);
  }
  add_files(scenario.expect.command, scenario, files);
  std::erase_if(files, [](const NamedFile& file) { return file.path.is_absolute(); });
  return files;
}

std::ptrdiff_t count_found(const std::vector<NamedFile>& files, const fs::path& folder) {
  return std::ranges::count_if(files, [&](const NamedFile& file) {
    std::error_code any_text;
    return fs::exists((folder / file.path).lexically_normal(), any_text);
  });
}

// "line 7", or "" if the scenario is no file.
std::string line_with(const std::string& text, const std::string& file) {
  std::ifstream lines{file};
  int number = 1;
  for (std::string line; std::getline(lines, line); ++number)
    if (!line.starts_with('#') && line.find(text) != std::string::npos) return "line " + std::to_string(number);
  return "";
}

}  // namespace

std::optional<fs::path> folder_of_paths(const sim::Scenario& scenario) {
  fs::path own = fs::path{scenario.file}.parent_path();
  const std::vector<NamedFile> files =
      !scenario.saved_failure.empty() ? named_files(scenario) : std::vector<NamedFile>{};
  if (count_found(files, own) == std::ssize(files)) return own;
  std::ptrdiff_t depth = 0;  // of the folder that it was saved in, below the highest that it names
  for (const NamedFile& file : files) depth = std::max(depth, std::count(file.path.begin(), file.path.end(), ".."));
  std::vector<fs::path> fitting;
  for (fs::path above = fs::absolute(scenario.file).lexically_normal(); above.has_relative_path();) {
    above = above.parent_path();
    fs::path folder = above;
    for (std::ptrdiff_t level = 0; level < depth; ++level) folder /= "saved";
    if (count_found(files, folder) == std::ssize(files)) fitting.push_back(folder);
  }
  if (fitting.size() == 1) return fitting.front();
  return count_found(files, own) > 0 ? std::optional{own} : std::nullopt;  // the other words may be any text
}

void refuse_moved(const sim::Scenario& scenario) {
  const NamedFile missing = named_files(scenario).front();
  const std::string line = line_with(missing.written, scenario.file);
  throw BadInput("there is no file " + missing.path.string() +
                 ". Has this saved failure been moved? Its paths count from its own folder: change `" +
                 missing.written + "`" + (line.empty() ? "" : " in " + line) + ", or name the program with --program");
}

}  // namespace tools
