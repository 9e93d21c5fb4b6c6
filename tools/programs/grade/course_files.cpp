#include "tools/programs/grade/course_files.hpp"

#include <algorithm>

#include "sim/scenario/command_words.hpp"
#include "tools/base/scenario_files.hpp"

namespace tools {

Paths texts_of_course(const Rubric& rubric) {
  Paths files{rubric.file};
  for (const RubricItem& item : rubric.items) {
    files.emplace_back(item.scenario.file);
    files.insert(files.end(), item.scenario.included.begin(), item.scenario.included.end());
  }
  return files;
}

// A submission takes the place of a scenario's program. Relative paths in the rubric's commands are its files, too.
Paths inputs_of_course(const Rubric& rubric) {
  std::vector<sim::Scenario> scenarios;
  for (const RubricItem& item : rubric.items)
    if (auto& test = scenarios.emplace_back(item.scenario).test) test->program.clear();
  Paths files{rubric.file};
  std::ranges::copy(files_of(scenarios), std::back_inserter(files));
  std::error_code any_text;
  for (const std::string& command : {rubric.program, rubric.build})
    for (const std::string& word : sim::parse_command(command).value.value_or(std::vector<std::string>{}))
      if (word.starts_with('/') && std::filesystem::is_regular_file(word, any_text)) files.emplace_back(word);
  return files;
}

}  // namespace tools
