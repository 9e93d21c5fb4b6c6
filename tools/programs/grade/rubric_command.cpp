#include "tools/programs/grade/rubric_command.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "sim/scenario/command_words.hpp"
#include "tools/programs/grade/not_started.hpp"
#include "tools/programs/grade/program_file.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

bool is_file(const fs::path& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored);
}

std::string whole_path_in(const fs::path& folder, const std::string& word) {
  return fs::absolute(folder / word).lexically_normal();
}

// The file of a class or a module: "a.b" is in a/b. Empty: there is none.
fs::path file_of_unit(const fs::path& folder, std::string name, std::initializer_list<const char*> ends) {
  std::ranges::replace(name, '.', '/');
  for (const char* end : ends)
    if (!name.starts_with('/') && is_file(folder / (name + end))) return folder / (name + end);
  return {};
}

// Gives each part its whole path. Returns the class that the command names, or else a jar; empty if there is neither.
fs::path complete_class_path(const fs::path& folder, std::string& path, const std::vector<std::string>& words) {
  fs::path named, jar;
  std::istringstream parts{std::exchange(path, {})};
  for (std::string part; std::getline(parts, part, ':');) {
    if (!part.starts_with('/')) {
      if (jar.empty() && is_file(folder / part)) jar = folder / part;
      for (const std::string& word : words)
        if (named.empty()) named = file_of_unit(folder / part, word, {".class"});
    }
    path += (path.empty() ? "" : ":") + whole_path_in(folder, part);
  }
  return named.empty() ? jar : named;
}

void put_variable_first(const std::string& name, const fs::path& folder, std::vector<std::string>& words) {
  words.insert(words.begin(), {"env", name + "=" + whole_path_in(folder, ".")});
}

// For a command that names no file. Returns the file that it starts; empty if there is none.
fs::path complete_units(const fs::path& folder, std::vector<std::string>& words) {
  for (std::size_t i = 1; i < words.size(); ++i) {
    std::string& word = words[i];
    if (is_among(words[i - 1], " -cp -classpath --class-path ")) return complete_class_path(folder, word, words);
    if (fs::path file = file_of_unit(folder, word, {".py", "/__main__.py"}); words[i - 1] == "-m" && !file.empty()) {
      put_variable_first("PYTHONPATH", folder, words);
      return file;
    }
    if (fs::path file = file_of_unit(folder, word, {".class"}); !file.empty()) {
      put_variable_first("CLASSPATH", folder, words);
      return file;
    }
    for (const char* entry : {"__main__.py", "package.json", "index.js"}) {
      fs::path file = folder / word / entry;
      if (word.starts_with('/') || !is_file(file)) continue;
      word = whole_path_in(folder, word);
      return file;
    }
  }
  return {};
}

bool has_file_of_build(const fs::path& folder, const std::string& build) {
  std::istringstream words{build +
                           " [Mm]akefile CMakeLists.txt pom.xml build.gradle* Cargo.toml go.mod package.json *.csproj"};
  const Paths files = files_in({folder});
  for (std::string word; words >> word;) {
    const auto fits = [&](const fs::path& file) { return fnmatch(word.c_str(), file.filename().c_str(), 0) == 0; };
    if ((!word.starts_with('/') && is_file(folder / word)) || std::ranges::any_of(files, fits)) return true;
  }
  return false;
}

}  // namespace

std::optional<RubricCommand> command_in(const fs::path& folder, const std::string& program) {
  const std::vector<std::string> given = sim::parse_command(program).value.value();
  RubricCommand command;
  for (const std::string& word : given) {
    const bool first = &word == &given.front(), in_path = first && word.find('/') == std::string::npos;
    if (in_path || word.starts_with('/') || !is_file(folder / word)) {
      command.words.push_back(word);
      continue;
    }
    const fs::path& file = command.files.emplace_back(folder / fs::path(word).lexically_normal());
    if (first)
      command.words = ProgramFile{file}.command();
    else
      command.words.push_back(file);
  }
  const fs::path started = command.files.empty() ? complete_units(folder, command.words) : command.files.front();
  if (started.empty()) return std::nullopt;
  command.started = started.lexically_normal();
  return command;
}

bool is_home(const fs::path& folder, const Rubric& rubric) {
  return command_in(folder, rubric.program) || (!rubric.build.empty() && has_file_of_build(folder, rubric.build));
}

std::optional<fs::path> home_in(const fs::path& folder, const Rubric& rubric) {
  for (Paths level : levels_of(folder)) {
    std::erase_if(level, [&](const fs::path& one) { return !is_home(one, rubric); });
    if (level.size() > 1)
      throw NotStarted("both " + level[0].lexically_relative(folder).string() + " and " +
                       level[1].lexically_relative(folder).string() + " have the program; hand in only one");
    if (!level.empty()) return level.front();
  }
  return std::nullopt;
}

}  // namespace tools
