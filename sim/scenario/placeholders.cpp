#include "sim/scenario/placeholders.hpp"

#include <algorithm>

#include "sim/base/text/words.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/suggest.hpp"

namespace sim {
namespace {

const Words kPlaceholders{"name", "number", "number0", "address", "here", "program", "bellwether"};

// The text from a brace on, if a placeholder can begin there.
std::string_view from_brace(std::string_view text, std::size_t at) {
  return text[at] == '{' && (at == 0 || text[at - 1] != '$') ? text.substr(at) : std::string_view{};
}

constexpr std::string_view kCommas = ":";
constexpr std::string_view kArguments = "...:";

// The beginning of a list, up to its TEXT.
struct ListHead {
  std::string_view nodes;  // "{all" or "{others"
  std::string_view joint;  // kCommas, kArguments or "/SEPARATOR/:"
};

// The joint with which the text begins; empty: there is none.
std::string_view joint_at(std::string_view text) {
  constexpr std::string_view kSeparatorEnd = "/:";
  if (text.starts_with(kCommas)) return kCommas;
  if (text.starts_with(kArguments)) return kArguments;
  if (!text.starts_with('/')) return {};
  const std::size_t end = text.find_first_of("/{}", 1);
  if (end == std::string_view::npos || !text.substr(end).starts_with(kSeparatorEnd)) return {};
  return text.substr(0, end + kSeparatorEnd.size());
}

ListHead head_of(std::string_view text) {
  for (const std::string_view nodes : {"{all", "{others"})
    if (text.starts_with(nodes)) return {nodes, joint_at(text.substr(nodes.size()))};
  return {};
}

bool begins_list(std::string_view text) {
  return !head_of(text).joint.empty();
}

std::string separator_of(std::string_view joint) {
  if (joint == kCommas) return ",";
  if (joint == kArguments) return " ";
  return replaced(std::string{joint.substr(1, joint.rfind('/') - 1)}, "\\n", "\n");
}

// Of the brace with which the text begins; npos: there is none.
std::size_t closing_brace(std::string_view text) {
  for (std::size_t at = 0, depth = 0; at < text.size(); ++at) {
    if (text[at] == '{') ++depth;
    if (text[at] == '}' && --depth == 0) return at;
  }
  return std::string_view::npos;
}

std::string expand_list(std::string_view list, const core::Config& group, Member self) {
  const auto [nodes, joint] = head_of(list);
  const std::string_view item = list.substr(nodes.size() + joint.size());
  std::string out;
  std::string separator;
  for (Member member = 0; member < group.size(); ++member) {
    if (member == self && nodes == "{others") continue;
    out += separator + expand_placeholders(item, group, member);
    separator = separator_of(joint);
  }
  return out;
}

}  // namespace

std::string expand_placeholders(std::string_view text, const core::Config& group, Member self) {
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::string_view rest = from_brace(text, at);
    if (rest.starts_with("{name}")) {
      out += group.members[self].name;
    } else if (rest.starts_with("{number}")) {
      out += std::to_string(self + 1);
    } else if (rest.starts_with("{number0}")) {
      out += std::to_string(self);
    } else if (rest.starts_with("{address}")) {
      out += address_text(address_of(self));
    } else if (begins_list(rest) && closing_brace(rest) != std::string_view::npos) {
      out += expand_list(rest.substr(0, closing_brace(rest)), group, self);
    } else {
      out += text[at];
      continue;
    }
    at += closing_brace(rest);
  }
  return out;
}

std::size_t unbroken_length(std::string_view command, std::size_t at) {
  const std::string_view rest = from_brace(command, at);
  if (!begins_list(rest) || head_of(rest).joint == kCommas) return 0;
  return std::min(closing_brace(rest), rest.size());
}

bool is_list_of_arguments(std::string_view word) {
  return head_of(word).joint == kArguments && closing_brace(word) == word.size() - 1;
}

std::string placeholder_problem(std::string_view text) {
  for (std::size_t at = 0, list_end = 0; at < text.size(); ++at) {
    const std::string_view rest = from_brace(text, at);
    if (!begins_list(rest)) continue;
    if (at < list_end) return quoted(rest) + " is inside another list; lists cannot be nested";
    const std::size_t end = closing_brace(rest);
    if (end == std::string_view::npos) return quoted(rest) + " lacks its closing brace";
    list_end = at + end;
  }
  return "";
}

std::string misspelt_placeholder(std::string_view text) {
  constexpr std::size_t kLongest = 12;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::string_view rest = from_brace(text, at).substr(0, kLongest);
    const std::size_t end = rest.find('}');
    if (end == std::string_view::npos) continue;
    const std::string_view word = rest.substr(1, end - 1);
    const std::string meant = word.starts_with('{') ? "" : nearest(word, kPlaceholders);
    if (!meant.empty() && meant != word)
      return quoted(rest.substr(0, end + 1)) + " is no placeholder, and stays as it is; did you mean {" + meant + "}?";
  }
  return "";
}

std::string unknown_placeholder(std::string_view command) {
  for (const std::string_view code : {"(f\"", "(f'", "awk ", "jq "})
    if (command.find(code) != std::string_view::npos) return "";
  std::string unknown;
  for (std::size_t at = 0; at < command.size(); ++at) {
    const std::string_view rest = from_brace(command, at);
    const std::size_t end = rest.find_first_not_of("abcdefghijklmnopqrstuvwxyz_+-0123456789", 1);
    if (end == std::string_view::npos || rest[end] != '}' || rest[1] < 'a' || end == 1) continue;
    const std::string word{rest.substr(1, end - 1)};
    if (std::ranges::count(kPlaceholders, word) == 0 && !command.substr(0, at).ends_with('%'))
      unknown += (unknown.empty() ? "{" : ", {") + word + "}";
  }
  if (unknown.empty()) return "";
  return "the program gets " + unknown +
         " unchanged; the placeholders are {name}, {number}, {number0}, {address}, {all:TEXT}, {others:TEXT}, {here}, "
         "{program} and {bellwether}, as in {others:{name}:80}";
}

}  // namespace sim
