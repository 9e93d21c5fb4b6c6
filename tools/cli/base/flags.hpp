// Flags for CLI11 whose value is not just text. If it is wrong, they throw BadInput with the flag, the text and what is
// expected.
#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/scenario/suggest.hpp"
#include "sim/scenario/units.hpp"
#include "sim/scenario/word_list.hpp"
#include "tools/base/flag_values.hpp"

namespace tools {

// Each adds a flag; a `value` may be a std::optional. REQUIRES: `value` outlives `command`.

// `read` gets the first of the names and the text, when the command line is read.
inline CLI::Option* add_flag_with(CLI::App& command, const std::string& names, const char* type, const char* help,
                                  std::function<void(const std::string& flag, const std::string& text)> read) {
  const std::string flag = names.substr(0, names.find(','));
  const auto callback = [flag, read = std::move(read)](const CLI::results_t& texts) {
    read(flag, texts.front());
    return true;
  };
  return command.add_option(names, callback, help)->type_name(type);
}

struct Limits {
  std::uint64_t least = 0, most = UINT64_MAX;  // both included
};

template <class Value>
struct Plain {
  using Type = Value;
};
template <class Value>
struct Plain<std::optional<Value>> {
  using Type = Value;
};

template <class Number>
CLI::Option* add_number(CLI::App& command, const std::string& names, Number& value, Limits limits, const char* help) {
  return add_flag_with(command, names, "N", help, [&value, limits](const std::string& flag, const std::string& text) {
    value = static_cast<typename Plain<Number>::Type>(whole_number(flag, text, limits.least, limits.most));
  });
}

inline void add_threads(CLI::App& command, unsigned& threads) {
  add_number(command, "-j", threads, {1, kMaxThreads}, "Parallel runs (default: one per core)");
}

inline void add_program_flag(CLI::App& command, std::string& program) {
  command
      .add_option("--program", program,
                  "The command line of the program or server to test, or built-in; overrides the scenario's")
      ->type_name("CMD");
}

inline void add_set_flag(CLI::App& command, std::vector<std::string>& overrides) {
  const auto read = [&overrides](const CLI::results_t& texts) {
    for (const std::string& text : texts)
      if (text.find('=') >= text.size() - 1)
        wrong_usage("--set: " + sim::quoted(text) + " is not PATH=VALUE, as in group.quorum=none");
    overrides = texts;
    return true;
  };
  command.add_option("--set", read, "Replace a value of the file, as in group.quorum=none; may be repeated")
      ->type_name("PATH=VALUE")
      ->take_all();
}

struct TimeLimits {
  core::Duration least{1}, most{INT64_MAX};  // both included
};

template <class Duration>
CLI::Option* add_duration(CLI::App& command, const std::string& names, Duration& value, const char* help,
                          TimeLimits limits = {}) {
  return add_flag_with(command, names, "60s", help, [&value, limits](const std::string& flag, const std::string& text) {
    const core::Duration time = positive_duration(flag, text);
    if (time < limits.least || time > limits.most)
      wrong_usage(flag + ": " + text + " is not from " + sim::show(limits.least) + " to " + sim::show(limits.most));
    value = time;
  });
}

// One of some words, each with its value.
template <class Value>
CLI::Option* add_choice(CLI::App& command, const std::string& names, Value& value,
                        std::vector<std::pair<std::string, typename Plain<Value>::Type>> choices, const char* help) {
  std::string type;
  for (const auto& [word, meaning] : choices) type += (type.empty() ? "" : "|") + word;
  const auto read = [&value, choices = std::move(choices)](const std::string& flag, const std::string& text) {
    sim::Words words;
    for (const auto& [word, meaning] : choices) {
      if (word == text) return void(value = meaning);
      words.push_back(word);
    }
    wrong_usage(flag + ": unknown value " + sim::quoted(text) + sim::hint(text, words));
  };
  return add_flag_with(command, names, type.c_str(), help, read);
}

// Some of these words, with commas between them; the flag may be repeated. `value` gets them so, too.
inline CLI::Option* add_choices(CLI::App& command, const std::string& name, std::string& value,
                                std::span<const std::string_view> choices, const char* help) {
  const auto read = [&value, name, known = sim::Words(choices.begin(), choices.end())](const CLI::results_t& texts) {
    value.clear();
    for (const std::string& text : texts) {
      const std::vector<std::string> words = sim::listed_words(text);
      for (const std::string& word : words.empty() ? std::vector{text} : words) {
        if (std::ranges::count(known, word) == 0)
          wrong_usage(name + ": unknown value " + sim::quoted(word) + sim::hint(word, known));
        value += (value.empty() ? "" : ",") + word;
      }
    }
    return true;
  };
  std::string type;
  for (const std::string_view word : choices) type.append(type.empty() ? "" : "|").append(word);
  return command.add_option(name, read, help)->type_name(type)->take_all();
}

// Choices for add_choice() whose values are the words themselves.
inline std::vector<std::pair<std::string, std::string>> named_itself(std::span<const std::string_view> names) {
  std::vector<std::pair<std::string, std::string>> choices;
  for (const std::string_view name : names) choices.emplace_back(name, name);
  return choices;
}

}  // namespace tools
