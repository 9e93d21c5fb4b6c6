#include "tools/base/text_file.hpp"

#include <cerrno>
#include <cstring>
#include <fstream>

#include "core/base/bad_input.hpp"
#include "core/base/text_input.hpp"
#include "tools/base/input_place.hpp"

namespace tools {

std::string read_text_file(const std::string& path, std::size_t most_mib, const std::string& advice) {
  std::ifstream file{input_path(path), std::ios::binary};
  std::optional<std::string> text = core::TextInput{file}.read_rest(most_mib << 20);
  if (!text) throw BadInput(path + ": is larger than " + std::to_string(most_mib) + " MiB; " + advice);
  if (!file.eof()) throw BadInput(path + ": cannot be read: " + std::strerror(errno));
  return std::move(*text);
}

std::string trimmed(const std::string& text) {
  const std::size_t first = text.find_first_not_of(" \t");
  return first == std::string::npos ? "" : text.substr(first, text.find_last_not_of(" \t") + 1 - first);
}

}  // namespace tools
