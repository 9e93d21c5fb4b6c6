// server, and the keys that go with it: the nodes are computers that run servers.
#include <algorithm>
#include <set>

#include "sim/scenario/command_words.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/format_servers.hpp"
#include "sim/scenario/key_reader.hpp"
#include "sim/scenario/parts.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/request_commands.hpp"

namespace sim {
namespace {

const yaml::Node* given_in(const yaml::Node& map, std::string_view key) {
  const yaml::Node& value = value_in(map, key);
  return &value == &map ? nullptr : &value;
}

std::string decode_template(const yaml::Node& node, const std::string& key, Problems& problems) {
  if (!node.scalar())
    problems.add(node, key + ": expected a text, not " + kind_in_words(node) + "; put it in quotes");
  else if (const std::string problem = placeholder_problem(node.text); !problem.empty())
    problems.add(node, key + ": " + problem);
  return node.text;
}

std::vector<std::string> decode_commands(const yaml::Node& node, const std::string& key, Problems& problems) {
  std::vector<std::string> commands;
  if (given_in(node, "command") != nullptr) {
    problems.add(node, key + ": write the command line itself, as in `" + key + ": python3 node.py {name}`");
    return {""};
  }
  for (const yaml::Node& item : node.list() ? std::span{node.items} : std::span{&node, 1}) {
    commands.push_back(decode_template(item, key, problems));
    if (item.scalar()) read(item, key, parse_command, problems);
  }
  return commands;
}

bool is_variable_name(const std::string& name) {
  return !name.empty() && name.find('=') == std::string::npos;
}

bool is_inside_directory(const std::string& name) {
  const std::string path = "/" + name + "/";
  return path.find("//") == std::string::npos && path.find("/../") == std::string::npos && !path.ends_with("/./");
}

NamedTexts decode_texts(const yaml::Node& map, const std::string& key, Problems& problems) {
  if (!map.map()) problems.add(map, key + ": expected names with texts, as in {NAME: text}, not " + kind_in_words(map));
  NamedTexts texts;
  std::set<std::string> seen;
  for (std::size_t i = 0; i < map.keys.size(); ++i) {
    const std::string name = decode_template(map.keys[i], key, problems);
    const auto refuse = [&](const char* why) { problems.add(map.keys[i], key + ": " + sim::quoted(name) + why); };
    if (key == "env" && !is_variable_name(name)) refuse(" is no name of a variable");
    if (key == "files" && !is_inside_directory(name))
      refuse(" is no file in the node's directory; write a path such as conf/my.conf");
    if (!seen.insert(name).second) refuse(" is here twice; keep one");
    texts.emplace_back(name, decode_template(map.items[i], key, problems));
  }
  return texts;
}

// The keys of this map replace those of `setup`.
ServerSetup decode_setup(const yaml::Node& map, ServerSetup setup, Context& context) {
  if (!map.map()) return setup;
  Problems& problems = context.problems;
  const std::size_t before = problems.count();
  Fields fields(map, "", problems);
  format::kStartKeys(setup, KeyReader{fields, context});
  if (fields.has("setup") && problems.count() == before) decode_commands(fields.value("setup"), "setup", problems);
  if (fields.has("after"))
    for (const std::string& name : setup.after)
      decode_member(yaml::node_at(fields.value("after"), yaml::Node::Kind::scalar, name), "after", {}, context);
  if (const yaml::Node* server = given_in(map, "server")) setup.commands = decode_commands(*server, "server", problems);
  if (const yaml::Node* env = given_in(map, "env")) setup.env = decode_texts(*env, "env", problems);
  if (const yaml::Node* files = given_in(map, "files")) setup.files = decode_texts(*files, "files", problems);
  return setup;
}

void refuse_server_keys(const yaml::Node& root, Problems& problems) {
  const auto refuse_in = [&](const yaml::Node& map, const std::string& key) {
    if (given_in(map, key) != nullptr)
      problems.add(map.keys[map.index_of(key)], key + ": this is for servers; add `server`, or leave it out");
  };
  for (const char* key : format::own_server_keys()) refuse_in(root, key);
  for (const char* key : format::names_in(format::kServerKeys, Servers{})) refuse_in(root, key);
  for (const yaml::Node& fault : value_in(root, "faults").items) {
    refuse_in(value_in(fault, "when"), "bytes");
    for (const FaultType& type : fault_types())
      if (type.played_by == PlayedBy::servers) refuse_in(fault, type.key);
  }
  for (const yaml::Node& node : value_in(root, "nodes").items)
    for (const char* key : format::own_server_keys()) refuse_in(node, key);
}

std::vector<ServerSetup> decode_setups(const yaml::Node& root, Context& context) {
  const yaml::Node& nodes = value_in(root, "nodes");
  const ServerSetup common = decode_setup(root, {}, context);
  std::vector<ServerSetup> setups;
  if (context.scenario.group.size() > Servers::kMostNodes)
    return context.problems.add(nodes, "nodes: at most 250 nodes can run servers"), setups;
  for (const core::MemberInfo& member : context.scenario.group.members) {
    const yaml::Node& own = nodes.list() ? nodes.items[setups.size()] : nodes;
    setups.push_back(decode_setup(own, common, context));
    if (setups.back().commands.empty() && given_in(root, "program") == nullptr)
      context.problems.add(own, "nodes: nothing runs on " + member.name + "; give it a `server`");
    if (member.name.starts_with('.') || member.name == "localhost")
      context.problems.add(own, "nodes: " + sim::quoted(member.name) + " cannot be a host name; choose another");
  }
  return setups;
}

}  // namespace

bool runs_servers(const yaml::Node& root) {
  const auto has_server = [](const yaml::Node& map) { return given_in(map, "server") != nullptr; };
  return has_server(root) || std::ranges::any_of(value_in(root, "nodes").items, has_server);
}

void decode_servers(const yaml::Node& root, Fields& fields, Context& context) {
  Servers servers;
  for (const char* key : format::own_server_keys()) fields.find(key);
  format::kServerKeys(servers, KeyReader{fields, context});
  if (!runs_servers(root)) return refuse_server_keys(root, context.problems);

  servers.nodes = decode_setups(root, context);
  if (!servers.removal.empty()) decode_commands(fields.value("removal"), "removal", context.problems);
  if (!servers.tested.empty()) decode_commands(fields.value("tested"), "tested", context.problems);
  Scenario& scenario = context.scenario;
  if (const yaml::Node* program = given_in(root, "program"); program != nullptr && program->map() && scenario.test)
    servers.requests = decode_request_commands(*program, scenario.test->test, context.problems);
  scenario.servers = std::make_shared<const Servers>(std::move(servers));
  if (scenario.test && !fields.has("program"))
    context.problems.add(fields.key("workload"),
                         "workload: a test needs an adapter that passes its requests to the server; add one, as in "
                         "`program: python3 adapter.py`");
}

}  // namespace sim
