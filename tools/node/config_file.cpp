#include "tools/node/config_file.hpp"

#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/scenario/parts.hpp"
#include "tools/base/exit_code.hpp"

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

void decode(const sim::yaml::Node& root, const std::vector<std::string>& keys, ConfigFile& config,
            sim::Context& context) {
  sim::Fields fields(root, "", context.problems);
  if (const auto* group = fields.find("group")) sim::decode_group(*group, context);
  if (const auto* timing = fields.find("timing")) sim::decode_timing(*timing, context.scenario.group.timing, context);
  if (const auto* lights = fields.find("lights")) sim::decode_lights(*lights, context);
  for (const std::string& key : keys)
    if (const auto* node = fields.find(key)) config.values.emplace_back(key, texts_of(*node, key, context.problems));
  fields.finish();
}

std::string contents_of(const std::string& file) {
  std::error_code ignored;
  std::ifstream in(file);
  std::ostringstream bytes;
  if (in && !std::filesystem::is_directory(file, ignored))
    bytes << in.rdbuf();
  else
    throw BadInput(file + ": cannot be read; --config needs a YAML file such as tools/node/example.yaml");
  return bytes.str();
}

// Only blank lines and comments: valid, since every key may be left out.
bool is_empty(const std::string& text) {
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);)
    if (const std::size_t first = line.find_first_not_of(" \t\r"); first != std::string::npos && line[first] != '#')
      return false;
  return true;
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
  config.settings = scenario.group;
  return config;
}

}  // namespace tools
