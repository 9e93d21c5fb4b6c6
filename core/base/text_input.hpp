// The one way in for text that people, shells and spreadsheets have saved. UTF-8, UTF-16 and UTF-32, with or without a
// byte order mark, and with any of the three line ends, all become UTF-8 with line feeds. What is not valid in its
// encoding comes out as invalid UTF-8, so that whoever parses it can name the place.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>

namespace core {

class TextDecoder {
 public:
  // Both append to `out`. The bytes may be cut into pieces anywhere.
  void add(std::string_view bytes, std::string& out);
  void finish(std::string& out);

 private:
  void choose_encoding();
  void decode(std::string_view bytes, std::string& out);
  void add_unit(std::uint32_t unit, std::string& out);
  void add_utf8(std::string_view bytes, std::string& out);

  std::string waiting_;   // the first bytes, and later those of an incomplete unit
  std::size_t unit_ = 0;  // bytes; 0: not known yet
  bool big_endian_ = false, after_return_ = false;
  std::uint32_t high_surrogate_ = 0;
};

std::string decoded_text(std::string_view bytes);

// Reads a stream through a TextDecoder, and never holds much more than the caller allows.
class TextInput {
 public:
  enum class Line : std::uint8_t { whole, unfinished, too_long, none };  // unfinished: the stream ends within it

  explicit TextInput(std::istream& in) : in_{in} {}  // REQUIRES: it outlives this

  Line read_line(std::string& line, std::size_t most);
  std::optional<std::string> read_rest(std::size_t most);  // no value: it is longer
  std::optional<char> peek();

 private:
  bool fill();

  std::istream& in_;
  TextDecoder decoder_;
  std::string text_;
  std::size_t at_ = 0;
  bool ended_ = false;
};

}  // namespace core
