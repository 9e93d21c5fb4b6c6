// Finds the programs that were handed in.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/programs/grade/rubric.hpp"

namespace tools {

struct Submission {
  std::string name;  // of its file or folder
  std::filesystem::path place;
  // These three are set by prepare().
  std::filesystem::path copy{};  // the folder in which it runs; empty: it runs where it is
  std::string command{};         // a command line that starts it, from the present folder
  std::string problem{};         // why there is none, for its author; "": there is one
};

struct Submissions {
  std::vector<Submission> programs;   // by name, at least one
  std::vector<std::string> left_out;  // files of the course, and libraries that others import
};

// Each file, folder and archive in the folder is a submission. `place` may also be a single one; a folder is, if it has
// what the rubric starts and no other submission. Names that begin with `.` or `__` are skipped, and so are `results`,
// the paths of our own outputs. Throws BadInput.
Submissions find_submissions(const std::string& place, const Rubric& rubric,
                             const std::vector<std::string>& results = {});

}  // namespace tools
