#include "sim/scenario/yaml_cursor.hpp"

#include <algorithm>

namespace sim::yaml {

std::size_t Cursor::after_blanks() const {
  return std::min(text_.find_first_not_of(" \t\r", at_), text_.size());
}

bool Cursor::is_blank(std::size_t place) const {
  return place >= text_.size() || std::string_view{" \t\r\n"}.find(text_[place]) != std::string_view::npos;
}

bool Cursor::ends_line() const {
  const std::size_t next = after_blanks();
  return is_blank(next) || (next > at_ && text_[next] == '#');
}

bool Cursor::is_on(std::string_view any) const {
  return at_ < text_.size() && any.find(text_[at_]) != std::string_view::npos;
}

bool Cursor::is_before(std::string_view any) const {
  const std::size_t next = after_blanks();
  return next < text_.size() && any.find(text_[next]) != std::string_view::npos;
}

bool Cursor::is_on_word(std::string_view word) const {
  return text_.substr(at_).starts_with(word) && is_blank(at_ + word.size());
}

bool Cursor::skip_to_sign() {
  for (at_ = after_blanks(); is_on("#\n"); at_ = after_blanks()) {
    skip_line();
    if (at_ == text_.size()) break;
    line_begin_ = ++at_;
    indentation_ = -1;
  }
  if (indentation_ < 0) indentation_ = column();
  return at_ < text_.size();
}

void Cursor::skip_word() {
  while (!is_blank(at_) && !is_on(",]}")) ++at_;
}

void Cursor::skip_line() {
  at_ = std::min(text_.find('\n', at_), text_.size());
}

void Cursor::skip_lines_beyond(int column) {
  skip_line();
  while (skip_to_sign() && indentation_ > column) skip_line();
}

bool Cursor::skip_quoted() {
  const char quote = text_[at_];
  const std::string_view escape = quote == '"' ? "\\" : "''";
  for (++at_; at_ < text_.size(); ++at_) {
    if (text_.substr(at_).starts_with(escape)) {
      ++at_;
    } else if (text_[at_] == quote) {
      ++at_;
      return true;
    }
  }
  at_ = text_.size();
  return false;
}

void Cursor::skip_plain(std::string_view stops) {
  for (++at_; !ends_line(); ++at_) {
    const std::size_t before = at_;
    at_ = after_blanks();
    if (!is_on(stops) && !is_on_word(":")) continue;
    at_ = before;
    return;
  }
}

}  // namespace sim::yaml
