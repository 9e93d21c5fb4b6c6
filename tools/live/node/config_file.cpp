#include "tools/live/node/config_file.hpp"

#include <filesystem>
#include <sstream>

#include "sim/scenario/parts.hpp"
#include "sim/scenario/short_forms.hpp"
#include "sim/scenario/text_check.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/terminal.hpp"
#include "tools/base/text_file.hpp"

namespace tools {
namespace {

// The texts of a value or a list of values.
std::vector<std::string> texts_of(const sim::yaml::Node& node, const std::string& key, sim::Problems& problems) {
  if (node.scalar()) return {node.text};
  std::vector<std::string> texts;
  for (const sim::yaml::Node& item : node.items) {
    if (!item.scalar() || !node.list()) {
      problems.add(item, key + ": expected a value or a list of values");
      break;
    }
    texts.push_back(item.text);
  }
  return texts;
}

void decode(sim::yaml::Node root, const std::vector<std::string>& keys, ConfigFile& config, sim::Context& context) {
  sim::drop_empty_sections(root, std::to_array<std::string_view>({"group", "timing", "lights", "seeds", "discovery"}));
  if (root.kind == sim::yaml::Node::Kind::null) return;
  sim::Fields fields(root, "", context.problems);
  if (const auto* group = fields.find("group")) sim::decode_group(*group, context);
  // A table that is enlarged later would not know that it has forgotten clients.
  if (context.scenario.group.remembered_clients != core::kRememberedClients)
    context.problems.add(fields.key("group"), "remembered_clients: this is only for scenarios; leave it out");
  if (const auto* timing = fields.find("timing")) sim::decode_timing(*timing, context.scenario.group.timing, context);
  if (const auto* lights = fields.find("lights")) sim::decode_lights(*lights, context);
  for (const std::string& key : keys)
    if (const auto* node = fields.find(key)) config.values.emplace_back(key, texts_of(*node, key, context.problems));
  fields.finish();
}

std::string contents_of(const std::string& file) {
  std::error_code ignored;
  if (std::filesystem::is_directory(file, ignored) || !std::filesystem::exists(file, ignored))
    throw BadInput(file + ": cannot be read; --config needs a YAML file such as tools/node/example.yaml");
  return sim::yaml::text_to_parse(read_file_bytes(file, sim::yaml::kMaxBytes >> 20, "no configuration needs that"));
}

// Only blank lines and comments: valid, since every key may be left out.
bool is_empty(const std::string& text) {
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);)
    if (const std::size_t first = line.find_first_not_of(" \t\r"); first != std::string::npos && line[first] != '#')
      return false;
  return true;
}

// `data: ~/bw` used to make a folder `~` where the node was started. A node that has one keeps it.
std::string path_in(const std::filesystem::path& file, const std::string& key, const std::string& given) {
  std::error_code ignored;
  if (given.empty() || std::filesystem::exists(given, ignored)) return given;
  if (given.starts_with('~')) {
    const std::string home{environment_variable("HOME")};
    if (home.empty() || (given.size() > 1 && given[1] != '/'))
      throw BadInput(file.string() + ": " + key + ": " + sim::quoted(given) +
                     (home.empty() ? ": HOME is not set" : ": only ~/ is understood") + "; write the whole path");
    return home + given.substr(1);
  }
  const std::filesystem::path beside = file.parent_path() / given;
  return (key == "key" || key == "token") && std::filesystem::exists(beside, ignored) ? beside.string() : given;
}

std::string as_flag_value(const std::string& file, const std::string& key, const std::string& given) {
  if (key == "data" || key == "record" || key == "key" || key == "token") return path_in(file, key, given);
  const std::optional<bool> truth = key == "dispatch" ? sim::parse_bool(given).value : std::nullopt;
  return !truth ? given : *truth ? "on" : "off";
}

}  // namespace

ConfigFile read_config_file(const std::string& file, const std::vector<std::string>& keys) {
  const std::string text = contents_of(file);
  ConfigFile config;
  if (is_empty(text)) return config;
  sim::Problems problems;
  sim::Scenario scenario;  // only its group is used
  sim::Context context{.scenario = scenario, .problems = problems};
  const auto parsed = sim::yaml::parse(text);
  if (const auto* refused = std::get_if<sim::yaml::Refusal>(&parsed))
    problems.add(refused->line, refused->column, refused->message);
  else
    decode(std::get<sim::yaml::Node>(parsed), keys, config, context);
  std::string mistakes;
  for (const sim::Problem& problem : problems.listed(text)) mistakes += sim::describe(problem, file);
  if (!mistakes.empty()) throw BadInput(mistakes.substr(0, mistakes.size() - 1));
  for (auto& [key, texts] : config.values)
    for (std::string& given : texts) given = as_flag_value(file, key, given);
  config.settings = scenario.group;
  return config;
}

}  // namespace tools
