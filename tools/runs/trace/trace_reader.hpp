// Reads a trace line by line. Keeps only the current line, so a trace may be larger than memory.
#pragma once

#include <cstddef>
#include <fstream>
#include <memory>
#include <optional>
#include <string>

#include "core/base/text_input.hpp"
#include "sim/base/text/json.hpp"

namespace tools {

class TraceReader {
 public:
  // Reads the header. Throws BadInput, like all functions here, if the file cannot be read, is no trace, or has another
  // version.
  explicit TraceReader(const std::string& path);

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] const Json& header() const { return header_; }

  // Reads the next line that is not blank. False at the end of the file; then `text` and `line` keep their values.
  bool next();
  [[nodiscard]] const std::string& text() const { return text_; }
  [[nodiscard]] std::size_t line() const { return line_; }  // from 1, the header
  // The record in this line; none if the file ends in the middle of it.
  [[nodiscard]] std::optional<Json> record() const { return record_in(text_, line_); }
  // The same for an earlier line.
  [[nodiscard]] std::optional<Json> record_in(const std::string& text, std::size_t line) const;

 private:
  [[nodiscard]] Json checked_header() const;
  void refuse_other_encodings(const std::string& text, std::size_t line) const;
  [[noreturn]] void wrong(std::size_t line, const std::string& what) const;

  std::string path_;
  std::unique_ptr<std::ifstream> file_;
  core::TextInput in_;
  bool unfinished_ = false;  // the file ends within this line
  std::string text_, next_;
  std::size_t line_ = 0, lines_read_ = 0;
  Json header_;
};

}  // namespace tools
