#include "tools/history/entry_file.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>

#include "sim/history/wire.hpp"
#include "sim/scenario/text_check.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/input_place.hpp"

namespace tools {
namespace {

std::string history_text(const std::string& path) {
  constexpr std::size_t kMostHistory = 256 << 20;  // bytes; in memory it takes twenty times as much
  std::ifstream file{input_path(path), std::ios::binary};
  std::string text;
  for (std::array<char, 1 << 16> part{}; file && text.size() <= kMostHistory;)
    text.append(part.data(), static_cast<std::size_t>(file.read(part.data(), part.size()).gcount()));
  if (text.size() > kMostHistory)
    throw BadInput(path + ": is larger than 256 MiB; judge parts of it, such as each key");
  if (!file.eof()) throw BadInput(path + ": cannot be read: " + std::strerror(errno));
  return text;
}

// PowerShell's `>` writes UTF-16. JSON has an escape for each of its units.
std::string from_utf16(std::string text) {
  if (!text.starts_with("\xFF\xFE") && !text.starts_with("\xFE\xFF")) return text;
  const std::size_t low = text[0] == '\xFF' ? 0 : 1;
  std::string json;
  for (std::size_t at = 2; at + 1 < text.size(); at += 2) {
    const unsigned unit =
        static_cast<unsigned char>(text[at + low]) + 256U * static_cast<unsigned char>(text[at + 1 - low]);
    if (unit < 0x80) {
      json += static_cast<char>(unit);
      continue;
    }
    json += "\\u";
    for (const unsigned shift : {12U, 8U, 4U, 0U}) json += "0123456789abcdef"[unit >> shift & 15U];
  }
  return json;
}

class EntrySplitter {
 public:
  EntrySplitter(const std::string& path, std::string_view text) : path_{path}, rest_{text} {}

  std::vector<FileEntry> all() {
    skip_space();
    const bool list = take('[');
    std::vector<FileEntry> entries;
    while (rest_.starts_with('{')) {
      const std::size_t line = line_;
      entries.push_back({object(), line, entries.size()});
      skip_space();
      take(',');
    }
    if (list && !take(']') && rest_.empty()) fail("the list has no end; was the file cut off?");
    if (!rest_.empty())
      fail(R"(an entry such as {"process": 0, "type": "invoke", "f": "read", "value": null} is expected, not )" +
           excerpt_of(rest_.substr(0, std::min<std::size_t>(rest_.find('\n'), 40))));
    return entries;
  }

 private:
  [[noreturn]] void fail(const std::string& what) const {
    throw BadInput(path_ + ":" + std::to_string(line_) + ": " + what);
  }
  void skip(std::size_t bytes) {
    const std::string_view gone = rest_.substr(0, bytes);
    line_ += static_cast<std::size_t>(std::ranges::count(gone, '\n'));
    rest_.remove_prefix(gone.size());
  }
  void skip_space() { skip(rest_.find_first_not_of(" \t\r\n")); }
  bool take(char sign) {
    if (!rest_.starts_with(sign)) return false;
    skip(1);
    skip_space();
    return true;
  }

  Json object() {
    if (rest_.starts_with("{:")) fail("this is EDN; convert it to JSON first, as with `jet --to json`");
    const std::optional<std::size_t> size = size_of_value(rest_);
    if (!size) fail("this entry is nested too deeply, or lacks its closing bracket");
    try {
      Json json = parse_json(mark_long_integers(rest_.substr(0, *size)));
      skip(*size);
      return json;
    } catch (const Json::exception&) {
      fail("this entry is not JSON in UTF-8, or was cut off: " + excerpt_of(rest_.substr(0, *size)));
    }
  }

  const std::string& path_;
  std::string_view rest_;
  std::size_t line_ = 1;
};

}  // namespace

std::vector<FileEntry> read_entries(const std::string& path) {
  const std::string text = from_utf16(history_text(path));
  return EntrySplitter{path, sim::yaml::without_byte_order_mark(text)}.all();
}

}  // namespace tools
