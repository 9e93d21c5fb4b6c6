#include "sim/run/world/lamp_emulator.hpp"

#include "core/base/rng.hpp"

namespace sim {
namespace {

using core::Instant;

constexpr std::int64_t kLongestUptime = 3'600'000'000'000;  // of a lamp's clock when the run begins, in ns

std::int32_t draw_drift(core::Rng& rng, std::uint32_t most) {
  return static_cast<std::int32_t>(rng.below(2 * std::uint64_t{most} + 1)) - static_cast<std::int32_t>(most);
}

}  // namespace

LampEmulator::LampEmulator(const Scenario& scenario, std::uint64_t seed, core::RecordSink& records)
    : scenario_{scenario}, records_{records} {
  const core::LightsPlan& plan = scenario.group.apps.of<core::CityPlan>().lights;
  for (core::LampName name; name.intersection < plan.intersections; ++name.intersection)
    for (name.approach = 0; name.approach < plan.approaches; ++name.approach) {
      auto rng = core::Rng::stream(seed, core::Purpose::lamp, {name.intersection, name.approach});
      EmulatedLamp emulated{.lamp = core::Lamp{name, rng.next()}, .clock = {}, .ahead = {}};
      emulated.ahead = {static_cast<std::int64_t>(rng.below(kLongestUptime))};
      if (scenario.lights) emulated.clock.set_drift({}, draw_drift(rng, scenario.lights->lamp_drift_ppm));
      lamps_.push_back(emulated);
    }
}

core::LampReport LampEmulator::apply(Instant now, const core::LampCommand& command) {
  const std::uint32_t index = index_of(command.lamp);
  EmulatedLamp& emulated = lamps_[index];
  if (emulated.lamp.apply(emulated.local_time(now), command)) record_change(now, index);
  return emulated.lamp.report(emulated.local_time(now));
}

std::optional<core::LampReport> LampEmulator::on_timer(Instant now, std::uint32_t lamp) {
  EmulatedLamp& emulated = lamps_[lamp];
  if (emulated.lamp.on_timer(emulated.local_time(now))) record_change(now, lamp);
  if (emulated.lamp.colour() != core::Colour::red) return std::nullopt;
  return emulated.lamp.report(emulated.local_time(now));
}

Instant LampEmulator::next_change(std::uint32_t lamp) const {
  const EmulatedLamp& emulated = lamps_[lamp];
  const Instant change = emulated.lamp.next_change();
  return change == Instant::never() ? change : emulated.clock.when(change - emulated.ahead);
}

std::uint32_t LampEmulator::index_of(core::LampName lamp) const {
  return lamp.intersection * scenario_.group.apps.of<core::CityPlan>().lights.approaches + lamp.approach;
}

core::Member LampEmulator::keeper_of(core::LampName lamp) const {
  return scenario_.group.apps.of<core::CityPlan>().lights.keeper_of(lamp, scenario_.group.size());
}

void LampEmulator::record_change(Instant now, std::uint32_t lamp) {
  const core::Lamp& changed = lamps_[lamp].lamp;
  const bool red = changed.colour() == core::Colour::red;
  const core::Details details =
      core::details_of(core::LightFact{changed.name(), changed.colour(), red ? now : next_change(lamp)});
  core::Record record{.at = now, .kind = core::Kind::light, .node = keeper_of(changed.name())};
  record.more = &details;
  records_.on(record);
}

}  // namespace sim
