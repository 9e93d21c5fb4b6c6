#include "tools/runs/trace/map_json.hpp"

#include "core/app/payload.hpp"
#include "core/apps/city/dispatch.hpp"
#include "core/apps/city/lights.hpp"
#include "core/json/json.hpp"

namespace tools {
namespace {

template <class T>
std::optional<T> payload_as(const core::Event& event) {
  return event.type == T::kType ? core::value_in<T>(event.payload) : std::nullopt;
}

}  // namespace

Json position_json(core::GeoPoint at) {
  return {at.latitude, at.longitude};
}

Json map_json(const core::Event& event) {
  if (const auto unit = payload_as<core::UnitReport>(event))
    return {{unit->kind == core::UnitKind::ambulance ? "ambulance" : "hospital", unit->unit},
            {"position", position_json(unit->at)}};
  if (const auto crash = payload_as<core::CarCrashReport>(event))
    return {{"crash", name_of_crash(*crash, event.id)},
            {"car", crash->car},
            {"number", crash->number},
            {"position", position_json(crash->at)}};
  const auto corridor = payload_as<core::LightsCorridor>(event);
  if (!corridor) return nullptr;
  Json stops = Json::array();
  for (const core::LampName stop : corridor->stops) stops.push_back({stop.intersection + 1, stop.approach});
  return {{"crash", corridor->crash}, {"stops", std::move(stops)}};
}

std::string payload_with(const Json& map) {
  if (map.contains("stops")) {
    core::LightsCorridor corridor{map.at("crash"), {}, {}};
    for (const Json& stop : map["stops"]) corridor.stops.push_back({stop.at(0).get<std::uint32_t>() - 1, stop.at(1)});
    return bytes_of(corridor);
  }
  const core::GeoPoint at{map.at("position").at(0), map.at("position").at(1)};
  if (map.contains("car")) return bytes_of(core::CarCrashReport{map["car"], map.at("number"), at});
  const bool ambulance = map.contains("ambulance");
  const core::UnitKind kind = ambulance ? core::UnitKind::ambulance : core::UnitKind::hospital;
  return bytes_of(core::UnitReport{.unit = map.at(ambulance ? "ambulance" : "hospital"), .kind = kind, .at = at});
}

}  // namespace tools
