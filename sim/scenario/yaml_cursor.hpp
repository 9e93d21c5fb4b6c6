// A place in a YAML text, which moves on by its signs and values. The text need not be valid.
#pragma once

#include <cstddef>
#include <string_view>

namespace sim::yaml {

class Cursor {
 public:
  explicit Cursor(std::string_view text) : text_{text} {}

  [[nodiscard]] std::string_view text() const { return text_; }
  [[nodiscard]] std::size_t at() const { return at_; }
  [[nodiscard]] int column() const { return static_cast<int>(at_ - line_begin_); }  // from 0
  [[nodiscard]] int indentation() const { return indentation_; }                    // of this line
  [[nodiscard]] bool begins_line() const { return column() == indentation_; }
  [[nodiscard]] bool ends_line() const;  // at most blanks and a comment follow

  [[nodiscard]] bool is_on(std::string_view any) const;
  [[nodiscard]] bool is_before(std::string_view any) const;    // but for blanks in this line
  [[nodiscard]] bool is_on_word(std::string_view word) const;  // with a blank after it

  void advance() { ++at_; }  // REQUIRES: it is on a sign
  bool skip_to_sign();       // over blanks, line ends and comments; false: the text is over
  void skip_word();
  void skip_line();                    // to its end
  void skip_lines_beyond(int column);  // this one, and those after it that are indented more
  bool skip_quoted();                  // false: the text is over first
  // Over a key or value without quotes, as far as it is in this line, and has none of the `stops`.
  void skip_plain(std::string_view stops);

 private:
  [[nodiscard]] std::size_t after_blanks() const;
  [[nodiscard]] bool is_blank(std::size_t place) const;  // also a line end, and the end of the text

  std::string_view text_;
  std::size_t at_ = 0, line_begin_ = 0;
  int indentation_ = -1;  // until the first sign of the line is found
};

}  // namespace sim::yaml
