#include "sim/scenario/reader.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "sim/scenario/key_help.hpp"
#include "sim/scenario/other_words.hpp"
#include "sim/scenario/text_check.hpp"

namespace sim {
namespace {

constexpr std::size_t kMostListed = 20;

bool ignored(std::string_view key) {
  return key.starts_with("x-") || key == "$schema";
}

bool contains(const Words& words, std::string_view word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

// "a, b or c"
std::string alternatives(const Words& words) {
  std::string text = words.front();
  for (std::size_t i = 1; i < words.size(); ++i) text += (i + 1 < words.size() ? ", " : " or ") + words[i];
  return text;
}

// Characters, not bytes, up to a column that counts bytes.
int in_characters(std::string_view line, int byte_column) {
  int column = 1;
  for (std::size_t i = 0; i < line.size() && static_cast<int>(i) + 1 < byte_column; ++i) {
    if ((static_cast<unsigned char>(line[i]) & 0xC0) != 0x80) ++column;
  }
  return column;
}

std::vector<std::string_view> lines_of(std::string_view text) {
  if (yaml::is_wide(text)) return {};
  std::vector<std::string_view> lines;
  while (true) {
    const std::size_t end = text.find('\n');
    std::string_view line = text.substr(0, end);
    if (line.ends_with('\r')) line.remove_suffix(1);
    lines.push_back(line);
    if (end == std::string_view::npos) return lines;
    text.remove_prefix(end + 1);
  }
}

// Text from a web page or a word processor has them where YAML needs a space: in the indentation, or after a sign.
constexpr std::pair<std::string_view, std::string_view> kOtherSpaces[]{
    {"\u00A0", "a no-break space (U+00A0)"}, {"\u202F", "a narrow no-break space (U+202F)"},
    {"\u2007", "a figure space (U+2007)"},   {"\u2002", "an en space (U+2002)"},
    {"\u2003", "an em space (U+2003)"},      {"\u2009", "a thin space (U+2009)"},
    {"\u200B", "a zero-width space (U+200B)"}, {"\u3000", "an ideographic space (U+3000)"}};

bool has_in_place_of_space(std::string_view line, std::string_view other) {
  const std::size_t at = line.substr(0, line.find('#')).find(other);
  if (at == std::string_view::npos) return false;
  const auto is_sign = [](char c) { return std::string_view{" :-,\"'[]{}#"}.find(c) != std::string_view::npos; };
  const std::size_t end = at + other.size();
  return at == 0 || is_sign(line[at - 1]) || end == line.size() || is_sign(line[end]);
}

void quote_line(Problem& problem, const std::vector<std::string_view>& lines) {
  const auto index = static_cast<std::size_t>(problem.line) - 1;
  if (index >= lines.size()) return;
  problem.source = lines[index];
  problem.column = in_characters(problem.source, problem.column);
  for (const auto& [bytes, name] : kOtherSpaces)
    if (has_in_place_of_space(problem.source, bytes))
      problem.message += "; this line has " + std::string{name} + ": replace it with a plain space";
}

}  // namespace

void Problems::add(int line, int byte_column, std::string message, const yaml::Source* source) {
  if (full()) return;
  found_.push_back({line, byte_column, std::move(message), "", source != nullptr ? source->name : ""});
  if (source != nullptr) quote_line(found_.back(), lines_of(source->text));
}

void Problems::add(const yaml::Node& where, std::string message, std::string help) {
  if (full()) return;
  add(where, std::move(message));
  found_.back().help = std::move(help);
}

std::vector<Problem> Problems::listed(std::string_view text) const {
  std::vector<Problem> list = found_;
  std::sort(list.begin(), list.end(), [](const Problem& a, const Problem& b) {
    return std::tie(a.file, a.line, a.column, a.message) < std::tie(b.file, b.line, b.column, b.message);
  });
  const auto place_and_text = [](const Problem& one) { return std::tie(one.file, one.line, one.column, one.message); };
  list.erase(std::ranges::unique(list, {}, place_and_text).begin(), list.end());
  if (list.size() > kMostListed) list.resize(kMostListed);
  const std::vector<std::string_view> lines = lines_of(text);
  for (Problem& problem : list)
    if (problem.file.empty()) quote_line(problem, lines);
  std::set<std::string> given;
  for (Problem& problem : list)
    if (!given.insert(problem.help).second) problem.help.clear();
  return list;
}

std::string kind_in_words(const yaml::Node& node) {
  switch (node.kind) {
    case yaml::Node::Kind::null:
      return "nothing";
    case yaml::Node::Kind::scalar:
      return "the single value " + quoted(node.text);
    case yaml::Node::Kind::list:
      return "a list";
    case yaml::Node::Kind::map:
      return "keys with values";
  }
  return "";
}

Fields::Fields(const yaml::Node& map, std::string path, Problems& problems)
    : map_{map}, path_{std::move(path)}, problems_{problems} {
  if (!map.map()) {
    const std::string what = path_.empty() ? "a scenario" : path_;
    problems.add(map, what + ": expected keys with values, as in 'key: value', not " + kind_in_words(map),
                 example_help(path_));
    return;
  }
  for (std::size_t i = 0; i < map.keys.size(); ++i) {
    const yaml::Node& key = map.keys[i];
    const auto [first, fresh] = places_.try_emplace(key.text, i);
    if (!fresh && !ignored(key.text)) {
      const std::string line = std::to_string(map.keys[first->second].line);
      problems.add(key, "key " + quoted(key.text) + " is here twice, first in line " + line + "; keep one");
    }
  }
}

const yaml::Node* Fields::find(std::string_view name) {
  const bool asked_before = contains(known_, name);
  if (!asked_before) known_.emplace_back(name);
  const auto place = places_.find(name);
  if (place == places_.end()) return nullptr;
  const yaml::Node& value = map_.items[place->second];
  if (value.kind != yaml::Node::Kind::null) return &value;
  if (!asked_before) problems_.add(key(name), quoted(name) + " has no value; give one or leave the key out");
  return nullptr;
}

const yaml::Node* Fields::need(std::string_view name) {
  if (!has(name)) report(quoted(name) + " is missing");
  return find(name);
}

const yaml::Node* Fields::list(std::string_view name) {
  const yaml::Node* node = find(name);
  if (node == nullptr || node->list()) return node;
  problems_.add(*node, std::string{name} + ": expected a list, not " + kind_in_words(*node),
                example_help((path_.empty() ? "" : path_ + ".") + std::string{name}));
  return nullptr;
}

void Fields::report(std::string_view what) const {
  if (map_.map()) problems_.add(map_, (path_.empty() ? "" : path_ + ": ") + std::string{what}, example_help(path_));
}

bool Fields::need_one(std::string_view what, const Words& names) const {
  Words given;  // in the order of the file
  for (const yaml::Node& there : map_.keys)
    if (contains(names, there.text) && !contains(given, there.text)) given.push_back(there.text);
  if (given.empty()) report(std::string{what} + " is missing; give " + alternatives(names));
  if (given.size() > 1) {
    problems_.add(key(given[1]),
                  "only one of " + given[0] + " and " + given[1] + " can be given; write one item for each");
  }
  return given.size() == 1;
}

void Fields::finish() const {
  for (const auto& [name, place] : places_) {
    if (problems_.full()) return;
    if (ignored(name) || contains(known_, name)) continue;
    const std::string in = path_.empty() ? "" : " in " + path_;
    const std::string ours = hint_for_other_word(name, known_);
    const std::string near = nearest(name, known_);
    const std::string meant = ours.empty() ? hint(name, known_) : ours;
    const std::string keys = meant.starts_with("; known") ? "" : keys_help(known_);
    const std::string example = example_help(path_.empty() ? near : path_);
    problems_.add(map_.keys[place], "unknown key " + quoted(name) + in + meant, keys + example);
  }
}

bool Fields::text(std::string_view name, std::string& out) {
  return get(
      name, out, +[](std::string_view text) -> Parsed<std::string> {
        if (text.empty()) return Parsed<std::string>::wrong("an empty text");
        return std::string{text};
      });
}

void Fields::texts(std::string_view name, Words& out) {
  const yaml::Node* node = find(name);
  if (node == nullptr) return;
  out.clear();
  for (const yaml::Node& item : node->list() ? node->items : std::vector{*node}) {
    if (item.scalar() && !item.text.empty())
      out.push_back(item.text);
    else
      problems_.add(item, std::string{name} + ": expected a text, not " +
                              (item.scalar() ? "an empty one" : kind_in_words(item) + "; put it in quotes"));
  }
}

bool Fields::truth(std::string_view name, bool& out) {
  const yaml::Node* node = find(name);
  if (node != nullptr && node->scalar() && !node->plain) {
    problems_.add(*node, std::string{name} + ": expected true or false without quotes");
    return false;
  }
  const std::optional<bool> value = node != nullptr ? read(*node, name, parse_bool, problems_) : std::nullopt;
  out = value.value_or(out);
  return value.has_value();
}

std::optional<std::uint64_t> Fields::whole(const yaml::Node& node, std::string_view name, ParseCount parse) {
  if (!node.scalar() || node.plain || node.text.ends_with('B')) return read(node, name, parse, problems_);
  problems_.add(node, std::string{name} + ": expected a whole number without quotes");
  return std::nullopt;
}

bool Fields::out_of_range(std::string_view name, const std::string& shown, const std::string& least,
                          const std::string& most) {
  const std::string range = "; it must be from " + least + " to " + most;
  problems_.add(value(name), std::string{name} + ": " + shown + " is out of range" + range);
  return false;
}

void Fields::choices(std::string_view name, std::string& out, const Words& words) {
  const yaml::Node* node = find(name);
  if (node == nullptr) return;
  std::string all;
  for (const yaml::Node& item : node->list() && !node->items.empty() ? node->items : std::vector{*node}) {
    if (!item.scalar() || std::find(words.begin(), words.end(), item.text) == words.end())
      return wrong_word(item, name, words);
    all += (all.empty() ? "" : ",") + item.text;
  }
  out = all;
}

void Fields::wrong_word(const yaml::Node& node, std::string_view name, const Words& words) {
  if (node.scalar()) {
    problems_.add(node, std::string{name} + ": unknown value " + quoted(node.text) + hint(node.text, words));
  } else {
    problems_.add(node, std::string{name} + ": expected a word, not " + kind_in_words(node) + hint("", words));
  }
}

}  // namespace sim
