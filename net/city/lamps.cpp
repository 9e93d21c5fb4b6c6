#include "net/city/lamps.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

constexpr std::array<const char*, 4> kSides{"north", "east", "south", "west"};
constexpr std::array<const char*, 3> kWhats{"tell", "green", "cut"};
constexpr std::array kColours{core::Colour::red, core::Colour::yellow, core::Colour::green};

Json line_for(const char* type, core::LampName lamp, const core::LightsPlan& plan) {
  const bool sides = plan.approaches == kSides.size();
  return {{"type", type},
          {"intersection", lamp.intersection + 1},
          {"approach", sides ? Json(kSides[lamp.approach]) : Json(lamp.approach)}};
}

core::LampName lamp_in(const Json& line, const core::LightsPlan& plan) {
  core::LampName lamp;
  const std::uint64_t intersection = number_at(line, "intersection", UINT32_MAX);
  if (intersection == 0) throw BadValue("`intersection` counts from 1");
  lamp.intersection = static_cast<std::uint32_t>(intersection) - 1;
  if (!field_at(line, "approach").is_string()) {
    lamp.approach = static_cast<std::uint32_t>(number_at(line, "approach", UINT32_MAX));
    return lamp;
  }
  const auto side = std::find(kSides.begin(), kSides.end(), text_at(line, "approach"));
  if (side == kSides.end() || plan.approaches != kSides.size())
    throw BadValue("`approach` does not exist at this intersection");
  lamp.approach = static_cast<std::uint32_t>(side - kSides.begin());
  return lamp;
}

core::Duration span_at(const Json& line, const char* key) {
  return {line.contains(key) ? signed_at(line, key) : 0};
}

}  // namespace

Json to_json(const core::LampCommand& command, const core::LightsPlan& plan) {
  Json line = line_for("LAMP_ORDER", command.lamp, plan);
  line["what"] = kWhats[static_cast<std::size_t>(command.action)];
  if (command.action != core::LampCommand::Action::report) {
    line["number"] = command.number;
    line["min_green_ns"] = command.min_green.ns;
  }
  if (command.action == core::LampCommand::Action::green) {
    line["boot"] = command.boot;
    line["until_ns"] = command.until.ns;
    line["green_ns"] = command.green.ns;
    line["yellow_ns"] = command.yellow.ns;
  }
  return line;
}

Json to_json(const core::LampReport& report, const core::LightsPlan& plan) {
  Json line = line_for("LAMP", report.lamp, plan);
  line["boot"] = report.boot;
  line["clock_ns"] = report.clock.ns;
  line["colour"] = core::name_of(report.colour);
  line["over"] = report.over;
  return line;
}

core::LampCommand lamp_command_in(const Json& line, const core::LightsPlan& plan) {
  core::LampCommand command;
  command.lamp = lamp_in(line, plan);
  const auto what = std::find(kWhats.begin(), kWhats.end(), text_at(line, "what"));
  if (what == kWhats.end()) throw BadValue("`what` is not tell, green or cut");
  command.action = static_cast<core::LampCommand::Action>(what - kWhats.begin());
  if (line.contains("number")) command.number = number_at(line, "number");
  if (line.contains("boot")) command.boot = number_at(line, "boot");
  command.until = core::Instant{} + span_at(line, "until_ns");
  command.green = span_at(line, "green_ns");
  command.yellow = span_at(line, "yellow_ns");
  command.min_green = span_at(line, "min_green_ns");
  return command;
}

core::LampReport lamp_report_in(const Json& line, const core::LightsPlan& plan) {
  core::LampReport report;
  report.lamp = lamp_in(line, plan);
  report.boot = number_at(line, "boot");
  report.clock =
      core::Instant{} + core::Duration{static_cast<std::int64_t>(number_at(line, "clock_ns", INT64_MAX / 4))};
  report.over = number_at(line, "over");
  const std::string colour = text_at(line, "colour");
  const auto found = std::ranges::find(kColours, colour, [](core::Colour one) { return core::name_of(one); });
  if (found == kColours.end()) throw BadValue("`colour` is not RED, YELLOW or GREEN");
  report.colour = *found;
  return report;
}

bool Lamps::on_line(core::Instant now, std::string_view text, const std::shared_ptr<ClientConnection>& connection,
                    const core::Config& config, core::Member self,
                    const std::function<void(const core::LampReport&)>& on_report,
                    const std::function<Json(core::Member)>& at) {
  if (text.find("\"LAMP\"") == std::string_view::npos) return false;
  const Json line = parse_received(text);
  if (!line.is_object() || line.value("type", Json()) != "LAMP") return false;
  const core::LightsPlan& plan = config.apps.of<core::CityPlan>().lights;
  const auto refuse = [&](const std::string& why, const Json& keeper) {
    connection->send(Json{{"type", "ERROR"}, {"reason", why}, {"keeper", keeper}}.dump());
    return true;
  };
  try {
    const core::LampReport report = lamp_report_in(line, plan);
    const core::LampName lamp = report.lamp;
    if (lamp.intersection >= plan.intersections || lamp.approach >= plan.approaches)
      return refuse("the group has no such lamp", nullptr);
    const core::Member keeper = plan.keeper_of(lamp, config.size());
    if (keeper != self) return refuse("this lamp belongs to " + config.members[keeper].name, at(keeper));
    Known& known = lamps_[lamp];
    known.line = connection;
    if (std::exchange(known.colour, report.colour) != report.colour) known.since = now;
    on_report(report);
  } catch (const BadValue& bad) {
    return refuse(std::string("bad request: ") + bad.what(), nullptr);
  }
  return true;
}

void Lamps::send(const core::DeviceCommand& to_device) {
  const auto decoded = core::value_in<core::LampCommand>(to_device.bytes);
  if (!decoded) return;
  const core::LampCommand& command = *decoded;
  const auto found = lamps_.find(command.lamp);
  if (found == lamps_.end()) return;
  Known& known = found->second;
  if (command.action == core::LampCommand::Action::green) known.green = command.green;
  if (command.action == core::LampCommand::Action::cut) known.green = std::min(known.green, command.min_green);
  const auto lamp = known.line.lock();
  if (lamp != nullptr && plan_ != nullptr) lamp->send(to_json(command, *plan_).dump());
}

// A lamp does not report when it turns yellow: that follows from the duration of its green.
std::vector<ShownLamp> Lamps::shown(core::Instant now) const {
  std::vector<ShownLamp> shown;
  for (const auto& [name, known] : lamps_) {
    const bool timed = known.colour == core::Colour::green && known.green > core::Duration{};
    const bool over = timed && now - known.since >= known.green;
    shown.push_back({name, over ? core::Colour::yellow : known.colour, !known.line.expired()});
  }
  return shown;
}

}  // namespace net
