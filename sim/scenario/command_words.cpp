#include "sim/scenario/command_words.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "sim/base/text/words.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/suggest.hpp"

namespace sim {
namespace {

bool is_blank(char c) {
  return c == ' ' || c == '\t' || c == '\n';
}

void append_quoted(std::string& command, const std::string& word) {
  command += " '" + replaced(word, "'", "'\\''") + "'";
}

}  // namespace

Parsed<std::vector<std::string>> parse_command(std::string_view text) {
  using Command = Parsed<Words>;
  Words words;
  bool in_word = false;
  char quote = 0;  // the one that is open; 0: none
  std::size_t list_end = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (i >= list_end) list_end = i + unbroken_length(text, i);
    if (quote == 0 && i >= list_end && is_blank(c)) {
      in_word = false;
      continue;
    }
    if (!std::exchange(in_word, true)) words.emplace_back();
    if (c == quote)
      quote = 0;
    else if (quote == 0 && (c == '"' || c == '\''))
      quote = c;
    else if (c == '\\' && quote != '\'' && i + 1 < text.size())
      words.back() += text[++i];
    else
      words.back() += c;
  }
  if (quote != 0) return Command::wrong(quoted(text) + " has a quote without its other half");
  if (words.empty() || words.front().empty()) return Command::wrong("a command begins with the name of a program");
  return words;
}

std::string with_listed_arguments(const std::string& command, const core::Config& group, core::Member self) {
  const Words words = parse_command(command).value.value_or(Words{});
  if (std::ranges::none_of(words, is_list_of_arguments)) return command;
  std::string out;
  for (const std::string& word : words) {
    if (is_list_of_arguments(word)) {
      std::istringstream arguments{expand_placeholders(word, group, self)};
      for (std::string argument; arguments >> argument;) append_quoted(out, argument);
    } else {
      append_quoted(out, word);
    }
  }
  return out;
}

}  // namespace sim
