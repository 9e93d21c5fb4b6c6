// The key `copy`.
#pragma once

#include <filesystem>

#include "sim/scenario/servers.hpp"

namespace tools::program {

// A directory with a file of this name holds the results of runs, and is left out of a copy of its parent.
constexpr const char* kResultsMarker = ".bellwether-results";

constexpr std::uintmax_t kMostCopiedFiles = 20'000, kMostCopiedBytes = 256 << 20;

// What the node calls it: a path below `here` keeps its name, and any other its last part.
inline std::filesystem::path name_of_copy(const std::string& given) {
  const std::filesystem::path path = (std::filesystem::path{given} / "x").lexically_normal().parent_path();
  if (path.empty() || path.filename() == "..") return ".";
  return path.is_absolute() || *path.begin() == ".." ? path.filename() : path;
}

// Out of a copy of its parent.
bool is_left_out_of_copies(const std::filesystem::path& entry);

// See FirstFiles::copied. Throws BadInput.
sim::NamedTexts copied_files(const std::filesystem::path& here, const std::vector<std::string>& given);

}  // namespace tools::program
