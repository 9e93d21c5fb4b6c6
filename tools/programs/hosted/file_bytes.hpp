// The contents of a binary file.
#pragma once

#include <fstream>
#include <sstream>
#include <string>

namespace tools {

// Empty if the file cannot be read.
inline std::string bytes_of_file(const std::string& path) {
  std::ostringstream bytes;
  bytes << std::ifstream{path, std::ios::binary}.rdbuf();
  return std::move(bytes).str();
}

}  // namespace tools
