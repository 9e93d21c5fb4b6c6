#include "tools/live/remote/cursor.hpp"

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <utility>

#include "core/base/text_input.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

namespace {

// As a whole, so that a kill leaves the old text or the new one.
void replace_cursor_file(const std::string& file, const std::string& text) {
  const std::string fresh = file + ".new";
  if (!(std::ofstream(fresh) << text << std::flush) || std::rename(fresh.c_str(), file.c_str()) != 0)
    throw BadInput("bellwether: --cursor: " + file + ": cannot be written; name another file");
}

}  // namespace

void Cursor::load(const std::string& file) {
  if (std::error_code ignored; !std::filesystem::exists(file, ignored)) return;
  const std::string wrong = "bellwether: --cursor: " + file;
  std::ifstream bytes(file, std::ios::binary);
  const std::string text = core::plain_lines(core::read_bytes(bytes, 1 << 10).value_or(""));
  if (const auto flaw = core::flaw_in(text)) throw BadInput(wrong + ": " + flaw->what);
  std::istringstream in{text};
  if (!(in >> next) || !(in >> std::ws).eof())
    throw BadInput(wrong + (bytes.is_open() ? ": is not one sequence number" : ": cannot be read") +
                   "; name another file");
  has_read = next > 1;
  std::ifstream checks(file + ".check");
  for (Cursor line; checks >> line.next >> line.group_id >> line.previous;)
    if (line.next == next) group_id = line.group_id, previous = line.previous, has_read = previous != kUnknown;
}

// The checks come first, for the old number and the new one. A number that came without a check stays so.
void Cursor::save(const std::string& file) {
  if (file.empty()) return;
  const std::string number = std::to_string(next);
  const std::string line = has_read && previous == kUnknown ? "" : number + ' ' + group_id + ' ' + previous + '\n';
  replace_cursor_file(file + ".check", std::exchange(saved, line) + line);
  replace_cursor_file(file, number + '\n');
}

}  // namespace tools
