#include "core/apps/city/city.hpp"

#include <utility>

#include "core/apps/city/events.hpp"
#include "core/apps/city/streets.hpp"
#include "core/event/hash.hpp"

namespace core {

CityApplication::CityApplication(const Config& config, Member self)
    : plan_{&config.apps.of<CityPlan>()},
      members_{config.size()},
      self_{self},
      state_{CityState::of(config.apps.of<CityPlan>())},
      lights_{config.apps.of<CityPlan>().lights, config.timing.clock_drift_max_ppm} {}

std::string CityApplication::save() const {
  return bytes_of(state_);
}

bool CityApplication::restore(std::string_view bytes) {
  auto state = value_in<CityState>(bytes);
  if (!state || !state->lights.fits(plan_->lights)) return false;
  state_ = *std::move(state);
  return true;
}

void CityApplication::hash(Hasher& out) const {
  core::hash(out, *this);
}

void CityApplication::apply(const Event& event, AppOutput& out) {
  if (plan_->dispatch.on && event.type.starts_with("dispatch.")) {
    if (auto fact = state_.dispatch.apply(event)) {
      const bool leg_over = fact->step >= DispatchStep::arrived && fact->step != DispatchStep::transporting;
      if (leg_over) state_.lights.end_corridor(fact->crash);
      out.facts.push_back({Kind::dispatch, details_of(*fact)});
    }
  } else if (plan_->lights.intersections > 0 && event.type.starts_with("lights.") && !is_late_corridor(event)) {
    std::vector<LampCommand> commands;
    state_.lights.apply(event, plan_->lights, commands);
    send_to_own_lamps(commands, out);
  }
}

void CityApplication::send_to_own_lamps(const std::vector<LampCommand>& commands, AppOutput& out) const {
  for (const LampCommand& command : commands)
    if (plan_->lights.keeper_of(command.lamp, members_) == self_) out.commands.push_back({bytes_of(command)});
}

// A corridor for a drive that is over: it would stay for ever.
bool CityApplication::is_late_corridor(const Event& event) const {
  if (event.type != LightsCorridor::kType) return false;
  const auto corridor = value_in<LightsCorridor>(event.payload);
  const CarCrash* const crash = corridor ? state_.dispatch.crash(corridor->crash) : nullptr;
  return crash == nullptr || crash->step != corridor->leg;
}

bool CityApplication::on_device(std::string_view bytes) {
  const auto report = value_in<LampReport>(bytes);
  if (!report) return false;
  const LightsPlan& plan = plan_->lights;
  const LampName lamp = report->lamp;
  if (lamp.intersection >= plan.intersections || lamp.approach >= plan.approaches) return false;
  if (plan.keeper_of(lamp, members_) != self_) return false;
  reports_.push_back(*report);
  return true;
}

void CityApplication::start(AppOutput& out) {
  const LightsPlan& plan = plan_->lights;
  std::vector<LampCommand> commands;
  state_.lights.repeat_greens(plan, commands);
  for (LampName lamp; lamp.intersection < plan.intersections; ++lamp.intersection)
    for (lamp.approach = 0; lamp.approach < plan.approaches; ++lamp.approach)
      commands.push_back({.lamp = lamp, .action = LampCommand::Action::report});
  send_to_own_lamps(commands, out);
}

Instant CityApplication::propose(const AppView& view, std::vector<Proposal>& out) {
  Instant again = Instant::never();
  lights_.observe(view.now, state_.lights, plan_->lights);
  for (const LampReport& report : std::exchange(reports_, {}))
    lights_.on_report(report, state_.lights, plan_->lights, out);
  if (plan_->lights.leases)
    lights_.propose_red(state_.lights, out);  // without leases, nobody waits for the end of a green
  dispatcher_.observe(view.now, view.reachable, members_);
  if (view.leads) {
    again = lights_.propose(view.now, state_.lights, plan_->lights, out);
    if (plan_->dispatch.on) {
      dispatcher_.propose(view.now, state_.dispatch, plan_->dispatch, view.pending, out);
      open_corridors(out);
      again = std::min(again, view.now + plan_->dispatch.give_back / 10);  // to notice unreachable servers
    }
  }
  return again;
}

// An ambulance gets its greens twice: on the way to the crash, and on the way to the hospital.
void CityApplication::open_corridors(std::vector<Proposal>& out) const {
  for (const auto& [id, crash] : state_.dispatch.crashes()) {
    const bool drives = crash.step == DispatchStep::dispatched || crash.step == DispatchStep::transporting;
    if (!drives || state_.lights.has_corridor(id, crash.step)) continue;
    const UnitKind with = crash.step == DispatchStep::dispatched ? UnitKind::ambulance : UnitKind::hospital;
    const Unit* const unit = state_.dispatch.unit(with, with == UnitKind::ambulance ? crash.ambulance : crash.hospital);
    if (unit == nullptr) continue;
    const bool there = with == UnitKind::ambulance;
    auto stops = stops_between(plan_->lights, there ? unit->at : crash.at, there ? crash.at : unit->at);
    if (stops.empty()) continue;
    out.push_back({"corridor " + id, {}, event_of(LightsCorridor{id, crash.step, std::move(stops)}, {crash.cause})});
  }
}

}  // namespace core
