#include "net/status/city_json.hpp"

#include <map>
#include <string>
#include <utility>

#include "core/apps/city/names.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

using net::Json;

namespace {

using Colours = std::map<std::pair<std::uint64_t, std::string>, Json>;  // by intersection and approach

Colours colours_in(const Json& lamps) {
  Colours colours;
  for (const Json& lamp : lamps) {
    if (!lamp.is_object() || lamp.value("connected", Json()) != true) continue;
    if (const Json intersection = lamp.value("intersection", Json()); intersection.is_number_integer())
      colours[{intersection.get<std::uint64_t>(), net::text_or_empty(lamp, "approach")}] = lamp.value("colour", Json());
  }
  return colours;
}

Json crossings(const core::LightsPlan& plan, const Colours& colours) {
  Json list = Json::array();
  for (std::uint32_t i = 1; i <= plan.intersections && i <= kMostListed; ++i) {
    Json lamps = Json::array();
    for (std::uint32_t approach = 0; approach < plan.approaches; ++approach) {
      const std::string name = core::name_of_approach(plan, approach);
      const auto found = colours.find({i, name});
      lamps.push_back({{"approach", name}, {"colour", found == colours.end() ? Json() : found->second}});
    }
    list.push_back({{"intersection", i}, {"lamps", std::move(lamps)}});
  }
  return list;
}

Json server_of(const core::Config& config, const core::Unit& unit) {
  return unit.here() ? Json(config.members[unit.server].name) : Json();
}

Json ambulances(const core::Config& config, const core::Dispatch& dispatch) {
  Json list = Json::array();
  for (const auto& [name, unit] : dispatch.ambulances()) {
    if (list.size() == kMostListed) break;
    const char* const state = !unit.crash.empty() ? "busy" : !unit.here() ? "gone" : unit.available ? "free" : "off";
    list.push_back({{"ambulance", name},
                    {"state", state},
                    {"crash", or_null(unit.crash)},
                    {"at", server_of(config, unit)},
                    {"position", {unit.at.latitude, unit.at.longitude}}});
  }
  return list;
}

Json hospitals(const core::Config& config, const core::Dispatch& dispatch) {
  Json list = Json::array();
  for (const auto& [name, unit] : dispatch.hospitals()) {
    if (list.size() == kMostListed) break;
    list.push_back({{"hospital", name},
                    {"beds_free", unit.beds_free()},
                    {"beds_reserved", unit.reserved},
                    {"admitted", unit.admitted},
                    {"position", {unit.at.latitude, unit.at.longitude}},
                    {"at", server_of(config, unit)}});
  }
  return list;
}

Json crashes(const core::Dispatch& dispatch, const core::Lights& lights) {
  Json list = Json::array();
  for (const auto& [age, name] : dispatch.by_age()) {
    if (list.size() == kMostListed) break;
    const core::CarCrash& crash = *dispatch.crash(name);
    list.push_back({{"crash", name},
                    {"step", core::name_of(crash.step)},
                    {"position", {crash.at.latitude, crash.at.longitude}},
                    {"corridor", lights.has_corridor(name, crash.step)},
                    {"ambulance", or_null(crash.ambulance)},
                    {"hospital", or_null(crash.hospital)}});
  }
  return list;
}

}  // namespace

Json or_null(const std::string& text) {
  return text.empty() ? Json() : Json(text);
}

Json city_json(const core::Config& config, const core::CityState& city, const Json& lamps) {
  Json out = Json::object();
  const core::LightsPlan& plan = config.apps.of<core::CityPlan>().lights;
  if (plan.intersections > 0)
    out["lights"] = {
        {"intersections", plan.intersections}, {"row", plan.row()}, {"crossings", crossings(plan, colours_in(lamps))}};
  if (!config.apps.of<core::CityPlan>().dispatch.on) return out;
  const core::Dispatch& dispatch = city.dispatch;
  out["dispatch"] = {{"open", dispatch.crashes().size()},
                     {"completed", dispatch.completed()},
                     {"crashes", crashes(dispatch, city.lights)},
                     {"ambulances", ambulances(config, dispatch)},
                     {"hospitals", hospitals(config, dispatch)}};
  return out;
}

}  // namespace tools
