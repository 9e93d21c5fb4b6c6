// Warnings about scenarios of programs: settings that only this project's nodes have, and likely slips in commands.
#include <algorithm>
#include <array>

#include "sim/base/text/words.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/downtime.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/warnings.hpp"

namespace sim {
namespace {

void warn_of_settings(const DecodedFile& file, Problems& warnings) {
  const auto warn = [&](const yaml::Node& map, std::string_view key) {
    for (const yaml::Node& given : map.keys)
      if (given.text == key) warnings.add(given, std::string{key} + ": this has no effect on programs; leave it out");
  };
  const bool only_bounds_drift = file.scenario.test->bounds_drift && value_in(file.root, "timing").keys.size() == 1;
  if (!only_bounds_drift)
    for (const yaml::Node& given : file.root.keys)
      if (given.text == "timing")
        warnings.add(given, "timing: but for `clock_drift_max`, this has no effect on programs; leave it out");
  if (!simulates_files(file.scenario) && !file.scenario.disk_latency) warn(file.root, "disk");  // see save_later()
  if (const yaml::Node& group = value_in(file.root, "group"); &group != &file.root)
    for (const std::string_view key : {"takeover", "snapshot_every"}) warn(group, key);
  if (!file.scenario.own_settings.empty())
    warnings.add(value_in(file.root, "nodes"), "nodes: `timing` has no effect on programs; leave it out");
}

void warn_of_test(const DecodedFile& file, const yaml::Node& item, Problems& warnings) {
  const TestLoad& test = *file.scenario.test;
  if (test.start >= test.stop)
    warnings.add(value_in(item, "test"), "test: the clients ask nothing: they stop at " + show(test.stop) +
                                             "; start them earlier, or give a longer duration");
}

// `in_code`: other braces are usual there.
void warn_of_text(const std::string& text, const yaml::Node& node, bool in_code, Problems& warnings) {
  std::string remark = misspelt_placeholder(text);
  if (remark.empty() && !in_code) remark = unknown_placeholder(text);
  if (!remark.empty()) warnings.add(node, remark);
}

void warn_of_placeholders(const yaml::Node& node, bool in_code, Problems& warnings) {
  warn_of_text(node.text, node, in_code, warnings);
  for (std::size_t i = 0; i < node.items.size(); ++i) {
    const std::string key = node.map() ? node.keys[i].text : "";
    if (key == "line")
      warn_of_text(replaced(node.items[i].text, kEventPlaceholder, ""), node.items[i], in_code, warnings);
    else
      warn_of_placeholders(node.items[i], in_code || key == "files", warnings);
  }
}

void warn_of_word_list(const yaml::Node& owner, Problems& warnings) {
  constexpr std::array<std::string_view, 8> kInterpreters{"python", "python3", "node", "java",
                                                          "ruby",   "perl",    "sh",   "bash"};
  const yaml::Node& server = value_in(owner, "server");
  if (server.list() && server.items.size() > 1 && std::ranges::count(kInterpreters, server.items[0].text) > 0)
    warnings.add(server, "server: " + std::string{kListOfServers});
}

void warn_of_shell_words(const yaml::Node& node, bool is_command, Problems& warnings) {
  constexpr std::array<std::string_view, 5> kCommands{"server", "setup", "command", "program", "removal"};
  constexpr std::array<std::string_view, 7> kOperators{"&&", "||", "|", ">", ">>", "<", "2>&1"};
  const Words words = is_command ? parse_command(node.text).value.value_or(Words{}) : Words{};
  const auto found = std::ranges::find_first_of(words, kOperators);
  if (found != words.end() && node.text.find(' ' + *found) != std::string::npos)
    warnings.add(node, "no shell reads this command, so " + sim::quoted(*found) + " is an argument; write sh -c '...'");
  for (std::size_t i = 0; i < node.items.size(); ++i)
    if (!node.map() || node.keys[i].text != "files")
      warn_of_shell_words(node.items[i],
                          is_command || (node.map() && std::ranges::count(kCommands, node.keys[i].text) > 0), warnings);
}

}  // namespace

void warn_of_programs(const DecodedFile& file, Problems& warnings) {
  warn_of_settings(file, warnings);
  for (const yaml::Node& item : value_in(file.root, "workload").items)
    if (&value_in(item, "test") != &item) warn_of_test(file, item, warnings);
  for (const std::string_view key :
       {"nodes", "server", "env", "files", "program", "removal", "setup", "copy", "faults"})
    if (const yaml::Node& value = value_in(file.root, key); file.scenario.servers && &value != &file.root)
      warn_of_placeholders(value, key == "files" || (key == "program" && value.map()), warnings);
  if (file.scenario.servers) warn_of_shell_words(file.root, false, warnings);
  warn_of_word_list(file.root, warnings);
  for (const yaml::Node& node : value_in(file.root, "nodes").items) warn_of_word_list(node, warnings);
}

}  // namespace sim
