// The kinds of values in a scenario file. A table of the format (format_*.hpp) calls `key` for each key of one map:
// with the member that holds it, the kind and range of its value, its meaning and examples. The decoder
// (key_reader.hpp), the writer (json/key_writer.hpp), the schema (tools/runs/schema) and the shrinker walk through
// these tables.
#pragma once

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/units.hpp"

namespace sim::format {

using core::Duration;

// When a key is written. Traces have all defaults, and files have none.
enum class Written : std::uint8_t { as_usual, always, never, if_changed };

// The meaning of a key. Its default is that of the member, unless `standard` tells how it is found.
struct About {
  const char* text;           // one or two sentences
  const char* examples = "";  // in YAML, besides the default
  const char* standard = "";  // "duration - settle"
  bool needed = false;        // no default: the key must be there
  Written written = Written::as_usual;

  [[nodiscard]] About with(Written when) const { return {text, examples, standard, needed, when}; }
  [[nodiscard]] About always() const { return with(Written::always); }
  [[nodiscard]] About sparse() const { return with(Written::if_changed); }
  // For keys that go with certain values of others.
  [[nodiscard]] About only_if(bool applies) const { return with(applies ? Written::as_usual : Written::never); }
  [[nodiscard]] About always_if(bool applies) const { return with(applies ? Written::always : Written::never); }
};

std::vector<const char*> names_in(const auto& table, const auto& value) {
  std::vector<const char*> names;
  table(value, [&](const char* key, const auto&, const auto&, const About&) { names.push_back(key); });
  return names;
}

// Calls `visit` with each key, its member in `value`, the same member in `other`, its kind and its About.
// REQUIRES: the table has the same keys for both.
template <class Value>
void each_key(const auto& table, Value& value, const std::type_identity_t<Value>& other, const auto& visit) {
  std::vector<const void*> others;
  table(other, [&](const char*, const auto& member, const auto&, const About&) { others.push_back(&member); });
  std::size_t next = 0;
  table(value, [&]<class T>(const char* key, T& member, const auto& kind, const About& about) {
    visit(key, member, *static_cast<const T*>(others.at(next++)), kind, about);
  });
}

// A duration from `least` to `most`.
struct Span {
  Duration least{1};
  Duration most = Duration::s(360'000'000);
};
// A duration from `least` to the scenario's `duration`.
struct WithinRun {
  Duration least;
};
// A duration of at most the value of another key.
struct UpTo {
  Duration most;
};
// A whole number from `least` to `most`.
struct Whole {
  std::uint64_t least = 0;
  std::uint64_t most = UINT64_MAX;
};
// The same, of bytes: it may have a unit.
struct Bytes : Whole {
  static constexpr const char* kPattern = "^[0-9]+(\\.[0-9]+)? ?(B|bytes|[kKM]B|[KM]iB)$";
};
struct Integer {};      // may be negative
struct Thousandths {};  // a number above 0 and up to 100, of which the member holds thousandths
struct Id {};           // a whole number or a UUID
struct Text {};         // not empty
struct Texts {};        // one such text, or a list of them
struct Line {};         // a text that may be empty
struct Truth {};        // true or false
struct All {};          // the word `all`
struct Name {};         // that the file gives to a node or an event
struct Body {};         // of a message to a program: any keys, as in JSON
struct OneNode {};      // the name of a node
struct AskedNode {};    // that, or its role
struct Nodes {};        // a name, a word such as `leader`, or a list of these
struct Groups {};       // a list of lists of nodes
struct Delay {};        // 5ms, 1ms..10ms or a distribution
struct Rules {};        // a list of invariants, or of rules of the test
struct Leader {};       // a name, highest, any or none
struct LeaderTimes {};  // such a leader for each of some times
struct RateTimes {};    // a rate for each of some times
struct Events {};       // a list of the names of events
struct MessageCounts {};  // a number for each of some types of message
// A number for each of some kinds of record.
struct Counts {
  std::uint64_t least = 0;
};

// A map with keys of its own: those of `table`. Such a table is a constant, so that it can be given here.
template <class Table>
struct Keys {
  Table table;
};

// One of a few names.
struct OneOf {
  std::span<const std::string_view> names;
};

// One or a list of a few names. The member has them with commas between.
struct SomeOf {
  std::span<const std::string_view> names;
};

// One of a few words, each with its value.
template <class T>
struct Word {
  std::string_view text;
  T value;
};

template <class List>
concept WordList = requires(const List& list) {
  list.front().text;
};

// The words for these values of an enumeration: their names.
template <class T, std::size_t n>
constexpr std::array<Word<T>, n> words_for(const std::array<T, n>& values) {
  std::array<Word<T>, n> words{};
  for (std::size_t i = 0; i < n; ++i) words[i] = {name_of(values[i]), values[i]};
  return words;
}

std::vector<std::string> texts_of(const auto& words) {
  std::vector<std::string> texts;
  for (const auto& word : words) texts.emplace_back(word.text);
  return texts;
}

// The word for this value. REQUIRES: there is one.
constexpr std::string_view text_of(const auto& value, const auto& words) {
  return std::ranges::find(words, value, [](const auto& word) { return word.value; })->text;
}

// A text of a form of its own.
template <class T>
struct Form {
  Parsed<T> (*parse)(std::string_view);
  std::string (*show)(T);
  const char* pattern;  // a regular expression
};
// Patterns are for editors. They check only the first letter of a unit of time, which has several spellings.
inline constexpr Form<Duration> kDuration{parse_duration, show, "^\\+?([0-9]+(\\.[0-9]+)? ?([nuµμmsh][^ 0-9.]*) ?)+$"};
inline constexpr Form<Duration> kJump{parse_step, show, "^[-+]?([0-9]+(\\.[0-9]+)? ?([nuµμmsh][^ 0-9.]*) ?)+$"};
inline constexpr Form<Duration> kRate{parse_interval, show_rate, "^[0-9]+(\\.[0-9]+)?/[0-9.]*[nuµμmsh].*$"};
inline constexpr Form<std::int32_t> kDrift{parse_drift, show_ppm, "^[-+]?[0-9]+(\\.[0-9]+)? ?(%|ppm)$"};
inline constexpr Form<std::uint32_t> kShare{parse_share, show_share, "^[0-9]+(\\.[0-9]+)? ?(%|ppm)$"};
inline constexpr Form<std::uint32_t> kDriftBound{parse_share, show_ppm, kShare.pattern};
inline constexpr Form<std::uint64_t> kBandwidth{parse_bandwidth, show_bandwidth,
                                                "^[0-9]+(\\.[0-9]+)? ?[kKmMgG]?(bit|bit/s|bps)$"};

}  // namespace sim::format
