#include "tools/base/text_file.hpp"

#include <cerrno>
#include <cstring>
#include <fstream>

#include "core/base/bad_input.hpp"
#include "core/base/text_input.hpp"
#include "tools/base/input_place.hpp"

namespace tools {

std::string read_file_bytes(const std::string& path, std::size_t most_mib, const std::string& advice) {
  std::ifstream file{input_path(path), std::ios::binary};
  std::optional<std::string> text = core::read_bytes(file, most_mib << 20);
  if (!text) throw BadInput(path + ": is larger than " + std::to_string(most_mib) + " MiB; " + advice);
  if (!file.eof()) throw BadInput(path + ": cannot be read: " + std::strerror(errno));
  return std::move(*text);
}

std::string read_text_file(const std::string& path, std::size_t most_mib, const std::string& advice) {
  std::string text = core::plain_lines(read_file_bytes(path, most_mib, advice));
  if (const auto flaw = core::flaw_in(text))
    throw BadInput(path + ":" + std::to_string(flaw->line) + ": " + flaw->what);
  return text;
}

}  // namespace tools
