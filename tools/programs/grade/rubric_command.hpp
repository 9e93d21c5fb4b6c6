// The rubric's `program` for one submission. Each node works in a folder of its own, so whatever the command names of
// the submission gets its whole path: a file, a folder, a class path, a class or a module.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/programs/grade/handed_in.hpp"
#include "tools/programs/grade/rubric.hpp"

namespace tools {

struct RubricCommand {
  std::vector<std::string> words;
  Paths files;                      // of the submission, that they name
  std::filesystem::path started{};  // the first of them, or the file of the class, module or folder
};

// No value: the folder has nothing of what the command names.
std::optional<RubricCommand> command_in(const std::filesystem::path& folder, const std::string& program);

// The rubric's commands are meant for this folder: it has what they name, or a file such as Makefile.
bool is_home(const std::filesystem::path& folder, const Rubric& rubric);

// The least deeply nested such folder; no value: there is none. Throws NotStarted if there are two.
std::optional<std::filesystem::path> home_in(const std::filesystem::path& folder, const Rubric& rubric);

}  // namespace tools
