#include "tools/programs/grade/course_files.hpp"

#include "sim/scenario/command_words.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/servers.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// `beside`: the folder from which relative paths count; empty: these are files of the submission.
void add_named_files(const std::string& command, const fs::path& beside, const fs::path& here, Paths& files) {
  std::error_code any_text;
  for (const std::string& word : sim::parse_command(command).value.value_or(std::vector<std::string>{})) {
    const fs::path file = beside / sim::replaced(word, sim::kHerePlaceholder, here.native());
    if (file.is_absolute() && fs::is_regular_file(file, any_text)) files.push_back(file);
  }
}

void add_files_of_scenario(sim::Scenario scenario, Paths& files) {
  const fs::path beside = fs::absolute(scenario.file).parent_path();
  const fs::path here = scenario.servers ? beside / scenario.servers->here : beside;
  add_named_files(scenario.expect.command, beside, here, files);
  if (!scenario.servers) return;
  sim::Servers servers = *scenario.servers;
  each_command(scenario, servers, [&](const std::string& command, core::Member member) {
    add_named_files(sim::expand_placeholders(command, scenario.group, member), beside, here, files);
  });
  for (core::Member member = 0; member < servers.nodes.size(); ++member)
    for (const std::string& copied : servers.nodes[member].copy)
      files.push_back(here / sim::expand_placeholders(copied, scenario.group, member));
}

}  // namespace

Paths texts_of_course(const Rubric& rubric) {
  Paths files{rubric.file};
  for (const RubricItem& item : rubric.items) {
    files.emplace_back(item.scenario.file);
    files.insert(files.end(), item.scenario.included.begin(), item.scenario.included.end());
  }
  return files;
}

Paths tools_of_course(const Rubric& rubric) {
  Paths files;
  for (const std::string& command : {rubric.program, rubric.build}) add_named_files(command, {}, {}, files);
  for (const RubricItem& item : rubric.items) add_files_of_scenario(item.scenario, files);
  return files;
}

}  // namespace tools
