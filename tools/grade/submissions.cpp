#include "tools/grade/submissions.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "sim/scenario/command_words.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/maelstrom/test_programs.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// What is in the folder and was handed in: not __pycache__, __MACOSX, .git and the like.
std::vector<fs::path> entries_of(const fs::path& folder) {
  std::vector<fs::path> entries;
  std::error_code unreadable;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, unreadable))
    if (const std::string name = entry.path().filename(); !name.starts_with('.') && !name.starts_with("__"))
      entries.push_back(entry.path());
  std::sort(entries.begin(), entries.end());
  return entries;
}

bool is_file(const fs::path& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored);
}

bool is_program(const fs::path& path) {
  return is_file(path) && access(path.c_str(), X_OK) == 0;
}

// With a slash, since a program without one would be looked for in PATH.
std::string command_of(const fs::path& file) {
  return command_line({file.has_parent_path() ? file.string() : "./" + file.string()});
}

// `program` with the files of this folder in it; "" if it names none of them.
std::string command_in(const fs::path& folder, const std::string& program) {
  std::vector<std::string> words = sim::parse_command(program).value.value();
  bool any = false;
  for (std::string& word : words) {
    const bool in_path = &word == &words.front() && word.find('/') == std::string::npos;
    if (in_path || word.starts_with('/') || !is_file(folder / word)) continue;
    word = folder / fs::path(word).lexically_normal();
    any = true;
  }
  return any ? command_line(words) : "";
}

Submission submission_in(const fs::path& folder, const std::string& program) {
  Submission found{.name = folder.filename(), .command = "", .problem = ""};
  if (!program.empty()) {
    found.command = command_in(folder, program);
    if (found.command.empty()) found.problem = "the folder lacks the file that the rubric starts: " + program;
    return found;
  }
  std::vector<fs::path> programs = entries_of(folder);
  std::erase_if(programs, [](const fs::path& path) { return !is_program(path); });
  if (programs.size() == 1)
    found.command = command_of(programs.front());
  else if (programs.empty())
    found.problem = "the folder has no executable file; chmod +x makes a program executable";
  else
    found.problem = "the folder has " + std::to_string(programs.size()) +
                    " executable files; the rubric can say which one to start, as in `program: ./node`";
  return found;
}

}  // namespace

Submissions find_submissions(const std::string& place, const std::string& program) {
  std::error_code ignored;
  if (is_program(place)) return {{{fs::path(place).filename(), command_of(place), ""}}, {}};
  if (!fs::is_directory(place, ignored)) throw BadInput(place + ": is neither a folder nor an executable file");
  if (const std::string own = program.empty() ? "" : command_in(place, program); !own.empty())
    return {{{fs::canonical(place).filename(), own, ""}}, {}};
  Submissions found;
  for (const fs::path& entry : entries_of(place)) {
    if (fs::is_directory(entry, ignored))
      found.programs.push_back(submission_in(entry, program));
    else if (is_program(entry))
      found.programs.push_back({entry.filename(), command_of(entry), ""});
    else
      found.left_out.push_back(entry.filename());
  }
  if (found.programs.empty())
    throw BadInput(place + ": has no program; put an executable file or a folder for each author there");
  return found;
}

}  // namespace tools
