// Writes one JSON object in one line, fields in the order of the calls.
#pragma once

#include <array>
#include <charconv>
#include <concepts>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text/json_string.hpp"

namespace tools {

class JsonLine {
 public:
  // Appends to `out`, which outlives the line.
  explicit JsonLine(std::string& out) : out_(out) { out_ += '{'; }

  JsonLine& number(std::string_view name, std::integral auto value) {
    key(name);
    std::array<char, 20> digits;
    out_ += std::string_view{digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr};
    return *this;
  }
  JsonLine& text(std::string_view name, std::string_view value) {
    key(name);
    append_json(out_, value);
    return *this;
  }
  JsonLine& texts(std::string_view name, const std::vector<std::string>& values);
  // `json`: a value that is JSON already.
  JsonLine& raw(std::string_view name, std::string_view json) {
    key(name);
    out_ += json;
    return *this;
  }
  void end() { out_ += "}\n"; }

 private:
  void key(std::string_view name) {
    const bool is_first = out_.back() == '{';
    char* at = append_quotes(out_, name.size() + (is_first ? 3 : 4));
    if (!is_first) *at++ = ',';
    name.copy(at + 1, name.size());
    at[name.size() + 2] = ':';
  }

  std::string& out_;
};

}  // namespace tools
