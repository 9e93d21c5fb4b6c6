// Reads a whole file, as bytes or as text.
#pragma once

#include <cstddef>
#include <string>

namespace tools {

// "-" is stdin. `advice`: what to do if it is larger. Throws BadInput.
std::string read_file_bytes(const std::string& path, std::size_t most_mib, const std::string& advice);
// The same, as core::plain_lines() gives it. It also throws if the file is not UTF-8.
std::string read_text_file(const std::string& path, std::size_t most_mib, const std::string& advice);

}  // namespace tools
