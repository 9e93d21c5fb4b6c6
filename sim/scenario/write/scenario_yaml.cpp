#include "sim/scenario/write/scenario_yaml.hpp"

#include <algorithm>
#include <sstream>

#include "core/base/text_input.hpp"
#include "sim/base/text/json.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "sim/scenario/write/yaml_text.hpp"

namespace tools {
namespace {

constexpr std::size_t kWidth = 120;

// Writes the text part by part and leaves out empty parts.
class YamlWriter {
 public:
  void line(const std::string& text) {
    if (gap_) out_ << "\n";
    gap_ = false;
    out_ << text << "\n";
  }
  void gap() { gap_ = true; }  // before the next line

  void key(const std::string& name, const Json& value) {
    if (!value.empty()) line(name + ": " + flow_yaml(value));
  }
  // On one line, if it fits, else one line for each key.
  void map(const std::string& name, const Json& map) {
    const std::string whole = name + ": " + flow_yaml(map);
    if (whole.size() <= kWidth || !map.is_object()) return key(name, map);
    line(name + ":");
    for (const auto& [inner, value] : map.items()) line("  " + flow_yaml(inner) + ": " + flow_yaml(value));
  }
  // One text, or a line for each of several.
  void texts(const std::string& name, const Json& value) {
    if (value.is_string()) return line(name + ": " + sentence_yaml(value));
    if (!value.is_array()) return map(name, value);
    value.empty() ? line(name + ": []") : list(name, value);
  }
  // One line for each item.
  void list(const std::string& name, const Json& items, const std::string& indent = "") {
    if (items.empty()) return;
    line(indent + name + ":");
    for (const Json& item : items) line(indent + "  - " + flow_yaml(item));
  }
  [[nodiscard]] std::string text() const { return out_.str(); }

 private:
  std::ostringstream out_;
  bool gap_ = false;
};

// What a tested program has printed may be in a comment, with colours and bytes that are no text.
std::string comment_yaml(const std::string& line) {
  std::string out = "#";
  for (std::size_t at = 0; at < line.size();) {
    const std::size_t length = core::utf8_length(std::string_view{line}.substr(at));
    const bool control = static_cast<unsigned char>(line[at]) < ' ' || line[at] == '\x7F';
    if (at == 0) out += ' ';
    out += length == 0 || control ? " " : line.substr(at, length);
    at += std::max<std::size_t>(length, 1);
  }
  return out;
}

// Just their number, if that says all.
void write_nodes(YamlWriter& text, const Json& nodes, bool have_own_settings) {
  bool numbered = !have_own_settings;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    numbered = numbered && nodes[i] == Json{{"name", sim::numbered_member(i).name}};
  if (numbered) return text.key("nodes", nodes.size());
  const bool fits = ("nodes: " + flow_yaml(nodes)).size() <= kWidth;
  fits ? text.key("nodes", nodes) : text.list("nodes", nodes);
}

void write_network(YamlWriter& text, const Json& network) {
  if (network.is_null()) return;
  const bool has_transport = network.contains("transport"), has_regions = network.contains("regions");
  if (!has_transport && !has_regions && network["default"].empty() && network["links"].empty()) return;
  text.line("network:");
  if (has_transport) text.key("  transport", network["transport"]);
  text.key("  default", network["default"]);
  if (has_regions) text.key("  regions", network["regions"]);
  text.list("links", network["links"], "  ");
}

}  // namespace

// This is only the layout. Keys that it does not name stand before `expect`.
std::string scenario_yaml(const sim::Scenario& scenario, const std::string& comment) {
  Json json = scenario_json_without_defaults(scenario);
  const auto take = [&](const char* key) {
    Json value = json.value(key, Json());
    json.erase(key);
    return value;
  };
  YamlWriter text;
  std::istringstream lines{comment};
  for (std::string line; std::getline(lines, line);) text.line(comment_yaml(line));
  text.key("version", take("version"));
  for (const char* key : {"name", "description"}) text.texts(key, take(key));
  for (const char* key : {"seed", "program_seed", "duration"}) text.key(key, take(key));
  text.gap();
  write_nodes(text, take("nodes"), !scenario.own_settings.empty());
  text.key("date", take("date"));
  text.texts("server", take("server"));
  for (const char* key :
       {"tested", "env", "files", "copy", "setup", "after", "restart_after", "localhost", "removal", "here", "observe"})
    text.map(key, take(key));
  text.texts("program", take("program"));
  for (const char* key : {"threads", "group", "timing"}) text.map(key, take(key));
  text.gap();
  write_network(text, take("network"));
  text.key("disk", take("disk"));
  for (const char* key : {"workload", "messages", "faults", "steps"}) {
    text.gap();
    text.list(key, take(key));
  }
  const Json expect = take("expect");
  for (const auto& [key, value] : json.items()) text.map(key, value);
  text.gap();
  if (!expect.empty()) text.line("expect:");
  for (const auto& [key, value] : expect.items()) text.line("  " + key + ": " + flow_yaml(value));
  return text.text();
}

}  // namespace tools
