// The one way in for text that people, shells and spreadsheets have saved: UTF-8, perhaps with a byte order mark and
// with CRLF.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>

namespace core {

constexpr const char* kNotUtf8 = "the file is not UTF-8; save it as that, or convert it with `iconv -t UTF-8 -f ...`";
constexpr const char* kLoneReturn = "a line ends with CR alone; save the file with LF or CRLF";

// The length in bytes of the UTF-8 character at the start of `text`; 0: there is none.
std::size_t utf8_length(std::string_view text);

// Without a leading mark, and with LF for each CRLF.
std::string plain_lines(std::string bytes);

// Why the result of plain_lines() or TextInput is no text.
struct TextFlaw {
  std::size_t line;  // from 1
  const char* what;  // kNotUtf8 or kLoneReturn
};
std::optional<TextFlaw> flaw_in(std::string_view text);

// All that is left of the stream. No value: that is more than `most`.
std::optional<std::string> read_bytes(std::istream& in, std::size_t most);
// The same without a limit, for a file that is opened in the call. Empty if it cannot be read.
std::string read_all(std::istream&& in);

// Reads the lines of a stream as plain_lines() gives them, and never holds much more than the caller allows.
class TextInput {
 public:
  enum class Line : std::uint8_t { whole, unfinished, too_long, none };  // unfinished: the stream ends within it

  explicit TextInput(std::istream& in) : in_{in} {}  // REQUIRES: it outlives this

  Line read_line(std::string& line, std::size_t most);

 private:
  bool fill();

  std::istream& in_;
  std::string bytes_;
  std::size_t at_ = 0;
  bool is_first_line_ = true;
};

}  // namespace core
