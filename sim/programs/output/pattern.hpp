// A regular expression with named groups, in the syntax of Perl (PCRE2).
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/group/config.hpp"

namespace sim {

class Pattern {
 public:
  // `key` names it in messages; `groups`: the names that it may capture. With `nodes`, it may have their placeholders.
  // Throws BadInput.
  Pattern(std::string key, std::string text, const core::Config& nodes = {},
          const std::vector<std::string>& groups = {});
  Pattern(Pattern&&) noexcept;
  ~Pattern();

  // Anywhere in the line, which is UTF-8. An empty pattern matches nothing. Throws BadInput if it takes too many steps.
  bool matches(std::string_view line, core::Member node = 0);
  // Of the last match, while its line lives.
  [[nodiscard]] std::optional<std::string> group(const char* name) const;
  [[nodiscard]] bool has_group(const char* name) const;

  [[nodiscard]] const std::string& text() const { return text_; }
  [[nodiscard]] bool given() const { return !text_.empty(); }
  [[nodiscard]] std::size_t matched_lines() const { return matched_lines_; }
  [[nodiscard]] std::string description() const { return key_ + ": '" + text_ + "'"; }

 private:
  struct Compiled;
  void compile(const std::string& text);
  std::string key_, text_;
  std::vector<Compiled> by_node_;  // only one, if it has no placeholders
  std::size_t last_ = 0;
  std::size_t matched_lines_ = 0;
};

}  // namespace sim
