// Reads a whole file of text, however it was saved: see core/base/text_input.hpp.
#pragma once

#include <cstddef>
#include <string>

namespace tools {

// "-" is stdin. `advice`: what to do if it is larger. Throws BadInput.
std::string read_text_file(const std::string& path, std::size_t most_mib, const std::string& advice);

// Without blanks and tabs around it.
std::string trimmed(const std::string& text);

}  // namespace tools
