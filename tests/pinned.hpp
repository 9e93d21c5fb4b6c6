// Output that is kept in a file. Cases that check such a file have the tag [pinned].
#pragma once

#include <catch2/catch.hpp>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

namespace tests {

// Where two texts part, with the line number.
inline std::string first_difference(const std::string& pinned, const std::string& seen) {
  std::istringstream pinned_lines{pinned};
  std::istringstream seen_lines{seen};
  const auto next = [](std::istream& lines) {
    std::string line;
    return std::getline(lines, line) ? line : "the end";
  };
  for (int number = 1; pinned_lines || seen_lines; ++number) {
    const std::string before = next(pinned_lines);
    const std::string now = next(seen_lines);
    if (before == now) continue;
    std::ostringstream text;
    text << "line " << number << "\n  pinned: " << before << "\n  seen:   " << now;
    return text.str();
  }
  return "the last line break";
}

// The file has this text. With REWRITE in the environment, it gets it.
inline void check_pinned(const std::filesystem::path& path, const std::string& seen) {
  std::ostringstream pinned;
  pinned << std::ifstream{path, std::ios::binary}.rdbuf();
  if (pinned.str() == seen) {
    SUCCEED();
  } else if (std::getenv("REWRITE") != nullptr) {
    std::ofstream file{path, std::ios::binary};
    file << seen << std::flush;
    CHECK(file.good());
  } else {
    FAIL_CHECK(path.string() << " differs in " << first_difference(pinned.str(), seen)
                             << "\nIf that is intended, run `tools/test --regenerate`.");
  }
}

}  // namespace tests
