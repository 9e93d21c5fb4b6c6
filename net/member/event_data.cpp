#include "net/member/event_data.hpp"

#include "core/apps/city/dispatch.hpp"
#include "core/apps/key_value/operation.hpp"
#include "core/group/names.hpp"
#include "core/order/snapshot.hpp"
#include "net/wire/hex.hpp"
#include "net/wire/json_value.hpp"
#include "net/wire/limits.hpp"

namespace tools {
namespace {

net::Json with_position(net::Json data, core::GeoPoint at) {
  constexpr double kMillionths = 1e6;
  data["latitude"] = static_cast<double>(at.latitude) / kMillionths;
  data["longitude"] = static_cast<double>(at.longitude) / kMillionths;
  return data;
}

net::Json unit_data(const auto& event) {
  return {{"unit", event.unit},
          {"kind", event.kind == core::UnitKind::ambulance ? "ambulance" : "hospital"},
          {"session", event.session}};
}

net::Json report_data(const core::Config& config, const core::UnitReport& report) {
  net::Json data = unit_data(report);
  data["number"] = report.number;
  data["server"] = core::name_of(config, report.server);
  if (report.kind == core::UnitKind::ambulance)
    data["available"] = report.available;
  else
    data.update({{"beds", report.beds}, {"admitted", report.admitted}});
  return with_position(std::move(data), report.at);
}

net::Json dispatch_data(const core::Config& config, const core::Event& event) {
  if (event.type == core::CarCrashReport::kType) {
    const auto report = core::value_in<core::CarCrashReport>(event.payload);
    if (!report) return nullptr;
    return with_position({{"crash", core::name_of_crash(*report, event.id)}, {"car", report->car}}, report->at);
  }
  if (event.type == core::UnitReport::kType) {
    const auto report = core::value_in<core::UnitReport>(event.payload);
    return report ? report_data(config, *report) : net::Json();
  }
  if (event.type == core::UnitGone::kType) {
    const auto gone = core::value_in<core::UnitGone>(event.payload);
    return gone ? unit_data(*gone) : net::Json();
  }
  const auto taken = core::value_in<core::StepTaken>(event.payload);
  if (!taken || static_cast<std::size_t>(taken->step) >= core::kDispatchSteps) return nullptr;
  const auto unit = [](const std::string& name) { return name.empty() ? net::Json() : net::Json(name); };
  return {{"crash", taken->crash},
          {"step", core::name_of(taken->step)},
          {"ambulance", unit(taken->ambulance)},
          {"hospital", unit(taken->hospital)}};
}

net::Json operation_data(const core::Event& event) {
  using enum core::KeyValueOperation::Kind;
  const auto operation = core::key_value_operation(event.type, event.payload);
  if (!operation) return nullptr;
  net::Json data{{"key", net::json_of_bytes(operation->key)}};
  if (operation->kind == cas)
    data["old"] = operation->expected ? net::json_of_bytes(*operation->expected) : net::Json();
  if (operation->has_value()) data["value"] = net::json_of_bytes(operation->value);
  return data;
}

}  // namespace

net::Json event_data(const core::Config& config, const core::Event& event) {
  // An answer to TAIL has to fit net/wire/limits.hpp, also with both forms as lists of bytes.
  if (event.payload.size() > net::kMaxPayload / 2) return nullptr;
  return event.type.starts_with("dispatch.") ? dispatch_data(config, event) : operation_data(event);
}

std::string checksum_of_event(const net::Json& event) {
  const net::Json content = net::Json::array(
      {event.value("id", net::Json()), event.value("type", net::Json()), event.value("payload", net::Json())});
  return net::hex_of(core::checksum(net::dumped(content)));
}

}  // namespace tools
