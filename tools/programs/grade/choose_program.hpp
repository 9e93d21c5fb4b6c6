// Which files of a submission may be its program, if the rubric does not say. A trial decides among them (trial.hpp).
#pragma once

#include <compare>
#include <filesystem>
#include <vector>

namespace tools {

// The lower, the more likely.
struct Rank {
  bool is_packed = false;  // in an archive within the submission
  bool is_not_main = false;
  bool is_imported = false;
  bool has_odd_extension = false;  // as in node.py.orig
  std::size_t depth = 0;

  auto operator<=>(const Rank&) const = default;
};

struct PossibleProgram {
  std::filesystem::path file;
  Rank rank;
};

// The most likely come first. Throws NotStarted if the folder has too many others in it.
std::vector<PossibleProgram> possible_programs(const std::filesystem::path& folder);

// By its name.
bool is_main(const std::filesystem::path& file);

}  // namespace tools
