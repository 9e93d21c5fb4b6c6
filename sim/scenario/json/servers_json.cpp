#include "sim/scenario/json/servers_json.hpp"

#include <algorithm>

#include "sim/scenario/format_servers.hpp"
#include "sim/scenario/json/key_writer.hpp"

namespace tools {
namespace {

Json setup_json(const std::vector<std::string>& commands) {
  return commands.size() == 1 ? Json(commands.front()) : Json(commands);
}

Json setup_json(const sim::NamedTexts& texts) {
  Json map = Json::object();
  for (const auto& [name, text] : texts) map[name] = text;
  return map;
}

// With empty lists too, since these replace the common ones.
Json setup_json(const sim::ServerSetup& node, const KeyWriter& write) {
  Json json{{"server", setup_json(node.commands)}, {"env", setup_json(node.env)}, {"files", setup_json(node.files)}};
  sim::format::kStartKeys(
      node, [&]<class Kind>(const char* key, const auto& member, const Kind& kind, const sim::format::About&) {
        if constexpr (std::is_same_v<Kind, sim::format::Texts>)
          json[key] = setup_json(member);
        else
          json[key] = write.json(member, kind);
      });
  return json;
}

}  // namespace

void add_servers_json(const sim::Servers& servers, const KeyWriter& write, Json& scenario) {
  std::vector<Json> setups;
  setups.reserve(servers.nodes.size());
  for (const sim::ServerSetup& node : servers.nodes) setups.push_back(setup_json(node, write));
  for (const char* key : sim::format::own_server_keys()) {
    const Json& first = setups.front()[key];
    if (std::ranges::any_of(setups, [&](const Json& setup) { return setup[key] != first; }))
      for (std::size_t i = 0; i < setups.size(); ++i) KeyWriter::put(scenario["nodes"][i], key, setups[i][key]);
    else if (!first.empty() || std::string_view{key} == "server")
      scenario[key] = first;
  }
  if (!servers.requests.empty()) scenario["program"] = setup_json(servers.requests);
  scenario.update(write.keys(sim::format::kServerKeys, servers));
}

}  // namespace tools
