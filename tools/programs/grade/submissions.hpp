// Finds the programs that were handed in.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/programs/grade/choose_program.hpp"
#include "tools/programs/grade/handed_in.hpp"
#include "tools/programs/grade/rubric.hpp"
#include "tools/programs/grade/score.hpp"

namespace tools {

// A way to start a submission.
struct Candidate {
  std::string file;     // that runs, as its author would name it
  std::string command;  // a command line, from the present folder
  Rank rank;
};

struct Submission {
  std::string name;  // of its file or folder
  std::filesystem::path place;
  bool is_used = false;                 // by others or by the rubric, so it may be a module of the course
  std::filesystem::path packed_in{};    // the class, if `place` is a temporary copy of a part of that
  std::filesystem::path scratch{};      // a temporary folder for its build and its runs
  std::filesystem::path copy{};         // the folder in which it runs; empty: it runs where it is
  std::vector<Candidate> candidates{};  // the most likely first
  Candidate program{};                  // the one that is graded; empty: there is none
  std::string problem{};                // why there is none, for its author; "": there is one
  Score trial{};                        // its run with the rubric's first seed, if it has had that already
};

struct Submissions {
  std::vector<Submission> programs;   // by name
  std::vector<std::string> left_out;  // files of the course, and hidden ones
};

// Each file, folder and archive in the folder is a submission. `place` may also be a single one; a folder is, if it has
// what the rubric starts and no other submission. Names that begin with `.` or `__` are left out. `results`, the paths
// of our own outputs, are skipped. Throws BadInput if there is none.
Submissions find_submissions(const std::string& place, const Rubric& rubric,
                             const std::vector<std::string>& results = {});

}  // namespace tools
