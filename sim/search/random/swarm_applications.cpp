// The applications of random scenarios: emergency dispatch and traffic lights.
#include <algorithm>

#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

constexpr std::int64_t kMostCrashes = 12;

// Clients that are switched off for a while, before the calm.
void draw_away(Random& random, DispatchLoad& load, Duration calm, std::int64_t haste) {
  if (!random.one_in(3)) return;
  for (std::int64_t left = random.between(1, 2); left > 0; --left) {
    const std::uint64_t who = 1 + random.below(std::max(load.ambulances, load.hospitals));
    const bool ambulance = who <= load.ambulances && (who > load.hospitals || random.one_in(2));
    load.away.push_back({.who = (ambulance ? "ambulance" : "hospital") + std::to_string(who),
                         .at = random.span(Duration::s(1), calm),
                         .lasts = random.ms(500, 15'000 / haste)});
  }
}

// The longest time until all crashes are completed, if they are handled one after the other. Each step takes a few
// round trips through the group and until the client's next poll.
Duration drain(const DispatchLoad& load) {
  constexpr Duration kRounds = Duration::ms(2'500);
  const Duration drive = (load.leg * 3 + load.handover + kRounds) / load.ambulances;
  const Duration bed = (load.leg * 2 + load.stay + kRounds) / (std::int64_t{load.hospitals} * load.beds);
  return std::max(drive, bed) * (kMostCrashes + 1);
}

constexpr std::uint64_t kLights = 2;  // key of the random stream

// The phases are much longer than the agreement that is needed between two of them.
core::LightsPlan draw_plan(Random& random, std::int64_t haste) {
  constexpr std::array<std::uint32_t, 6> approaches{2, 3, 4, 4, 4, 5};
  core::LightsPlan plan;
  plan.intersections = 1 + static_cast<std::uint32_t>(random.below(3));
  plan.approaches = random.pick(approaches);
  plan.green = random.ms(2'500, 2'500 + 3'500 / haste);
  plan.yellow = random.ms(500, 500 + 1'500 / haste);
  plan.all_red = random.ms(1'000, 1'000 + 1'000 / haste);
  plan.min_green = random.span(Duration::ms(500), plan.green);
  return plan;
}

}  // namespace

void draw_dispatch(std::uint64_t seed, Scenario& out, Duration calm, bool clean, const Scale& scale) {
  constexpr std::uint64_t kSwarm = 1'000;
  Random random{core::Rng::stream(seed, core::Purpose::client, {kSwarm})};
  if (!random.one_in(scale.dispatch_one_in)) return;
  const std::int64_t haste = scale.haste;
  DispatchLoad load{.cars = static_cast<std::uint32_t>(random.between(1, 5)),
                    .ambulances = static_cast<std::uint32_t>(random.between(1, 4)),
                    .hospitals = static_cast<std::uint32_t>(random.between(1, 3)),
                    .beds = static_cast<std::uint32_t>(random.between(1, 3)),
                    .crash_every = {},
                    .start = random.ms(0, 3'000 / haste),
                    .stop = calm,
                    .leg = random.ms(50, 500 / haste),
                    .handover = random.ms(50, 500 / haste),
                    .stay = random.ms(100, 3'000 / haste),
                    .patience = random.ms(500, 4'000 / haste),
                    .away = {}};
  load.crash_every = std::max(random.ms(200, 3'000 / haste),
                              Duration::ms((load.stop - load.start).ns / 1'000'000 * haste / kMostCrashes));
  draw_away(random, load, calm, haste);
  out.group.apps.of<core::CityPlan>().dispatch = {.on = true, .give_back = random.ms(500, 8'000 / haste)};
  const Duration back =
      Duration::s(15) +
      out.group.apps.of<core::CityPlan>().dispatch.give_back;  // until all clients are at a server that answers
  const Duration search = load.patience * static_cast<std::int64_t>(out.group.size());
  out.duration = std::max(out.duration, calm + out.expect.settle * 2 + back + search + drain(load));
  out.expect.completed_all = clean;
  out.dispatch = std::move(load);
}

void draw_lights(std::uint64_t seed, Scenario& out, const Scale& scale) {
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kLights})};
  if (!random.one_in(4)) return;
  core::LightsPlan plan = draw_plan(random, scale.haste);
  LightsLoad load;
  load.lamp_drift_ppm =
      random.one_in(3) ? 0 : random.ppm(random.one_in(3) ? out.group.timing.clock_drift_max_ppm : 1'000);
  if (random.one_in(3)) {
    plan.order = core::PhaseOrder::demand;
    load.cars_every = random.ms(200, 3'000);
  }
  out.group.apps.of<core::CityPlan>().lights = plan;
  out.lights = load;
  limit_clock_drift(out);
  out.duration = out.duration + (plan.green + plan.yellow + plan.all_red) * plan.approaches * 2;
}

void limit_clock_drift(Scenario& out) {
  if (!out.lights) return;
  const auto most = static_cast<std::int32_t>(out.group.timing.clock_drift_max_ppm);
  for (Fault& fault : out.faults)
    if (auto* clock = std::get_if<ClockFault>(&fault.action); clock != nullptr && clock->drift_ppm)
      clock->drift_ppm = std::clamp(*clock->drift_ppm, -most, most);
}

}  // namespace sim
