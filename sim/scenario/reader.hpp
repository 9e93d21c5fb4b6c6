// Reads the tree of a scenario file. Problems are collected with line and column, not thrown.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/scenario/decode.hpp"
#include "sim/scenario/format.hpp"
#include "sim/scenario/suggest.hpp"
#include "sim/scenario/units.hpp"
#include "sim/scenario/yaml_tree.hpp"

namespace sim {

class Problems {
 public:
  // Does nothing once full, so that a file full of mistakes costs little.
  void add(const yaml::Node& where, std::string message) {
    add(where.line, where.column, std::move(message), where.source);
  }
  void add(int line, int byte_column, std::string message, const yaml::Source* source = nullptr);
  void add(const yaml::Node& where, std::string message, std::string help);
  [[nodiscard]] bool none() const { return found_.empty(); }
  [[nodiscard]] std::size_t count() const { return found_.size(); }
  [[nodiscard]] bool full() const { return found_.size() == kMostCollected; }

  // The first 20 in the order of the file, with their lines of `text`, and columns in characters instead of bytes.
  [[nodiscard]] std::vector<Problem> listed(std::string_view text) const;

 private:
  static constexpr std::size_t kMostCollected = 100;
  std::vector<Problem> found_;
};

std::string kind_in_words(const yaml::Node& node);  // "a list", "keys with values", "nothing", "the single value 'x'"

// Parses a scalar with one of the functions of units.hpp; reports a wrong value with the name of its key.
template <class T>
std::optional<T> read(const yaml::Node& node, std::string_view key, Parsed<T> (*parse)(std::string_view),
                      Problems& problems) {
  if (!node.scalar()) {
    problems.add(node, std::string{key} + ": expected a single value, not " + kind_in_words(node));
    return std::nullopt;
  }
  const Parsed<T> parsed = parse(node.text);
  if (!parsed.value) problems.add(node, std::string{key} + ": " + parsed.problem);
  return parsed.value;
}

// The keys of one map of the file. Each getter makes its key a known one; finish() reports all keys that are not known.
// Getters leave `out` unchanged if the key is missing or its value is wrong; then they return false.
class Fields {
 public:
  // `path` names the map in messages, as in "network.default"; "" is the whole file.
  Fields(const yaml::Node& map, std::string path, Problems& problems);

  const yaml::Node* find(std::string_view key);  // the value; nullptr: not given, or empty (reported)
  const yaml::Node* need(std::string_view key);  // as find(), but reports a missing key
  [[nodiscard]] bool has(std::string_view key) const { return places_.contains(key); }
  // Where to report a problem with a key or its value: the whole map, if the key is missing.
  [[nodiscard]] const yaml::Node& key(std::string_view name) const {
    return has(name) ? map_.keys[places_.at(name)] : map_;
  }
  [[nodiscard]] const yaml::Node& value(std::string_view name) const {
    return has(name) ? map_.items[places_.at(name)] : map_;
  }
  const yaml::Node* list(std::string_view key);  // as find(), but reports a value that is no list
  void report(std::string_view what) const;      // about the map as a whole
  // Reports unless exactly one of these keys is there. `what` they say, as in "the time".
  bool need_one(std::string_view what, const Words& names) const;
  void finish() const;

  template <class Out, class T>
  bool get(std::string_view name, Out& out, Parsed<T> (*parse)(std::string_view)) {
    const yaml::Node* node = find(name);
    const std::optional<T> value = node != nullptr ? read(*node, name, parse, problems_) : std::nullopt;
    if (value) out = static_cast<Out>(*value);
    return value.has_value();
  }
  // Within [least, most].
  template <class Out>
  bool duration(std::string_view name, Out& out, core::Duration least, core::Duration most) {
    core::Duration value;
    if (!get(name, value, parse_duration)) return false;
    if (value < least || value > most) return out_of_range(name, show(value), show(least), show(most));
    out = value;
    return true;
  }
  using ParseCount = Parsed<std::uint64_t> (*)(std::string_view);
  template <class Out>
  bool count(std::string_view name, Out& out, std::uint64_t least, std::uint64_t most, ParseCount parse = parse_whole) {
    const yaml::Node* node = find(name);
    const std::optional<std::uint64_t> value = node != nullptr ? whole(*node, name, parse) : std::nullopt;
    if (!value) return false;
    if (*value < least || *value > most) {
      return out_of_range(name, std::to_string(*value), std::to_string(least), std::to_string(most));
    }
    out = static_cast<Out>(*value);
    return true;
  }
  bool text(std::string_view name, std::string& out);
  void texts(std::string_view name, Words& out);  // one such text, or a list
  bool truth(std::string_view name, bool& out);

  // One of a few words.
  template <class T>
  bool choice(std::string_view name, T& out, const auto& words) {
    const yaml::Node* node = find(name);
    if (node == nullptr) return false;
    for (const auto& word : words)
      if (node->scalar() && node->text == word.text) return out = word.value, true;
    wrong_word(*node, name, format::texts_of(words));
    return false;
  }
  // One of the words, or a list of them. `out` gets them with commas between.
  void choices(std::string_view name, std::string& out, const Words& words);

 private:
  std::optional<std::uint64_t> whole(const yaml::Node& node, std::string_view name, ParseCount parse);
  bool out_of_range(std::string_view name, const std::string& shown, const std::string& least, const std::string& most);
  void wrong_word(const yaml::Node& node, std::string_view name, const Words& words);

  const yaml::Node& map_;
  std::string path_;
  Problems& problems_;
  std::map<std::string_view, std::size_t> places_;  // indices of the keys in the map
  Words known_;
};

}  // namespace sim
