#include "sim/run/world/clients.hpp"

#include <utility>

#include "core/apps/city/events.hpp"

namespace sim {

using core::Dispatch;
using core::Instant;
using core::Submission;
using core::Unit;

std::optional<Submission> Car::next_event(const Dispatch& state) {
  while (!pending_.empty() && pending_.front().number <= state.reports_of(name_)) pending_.pop_front();
  if (pending_.empty()) return std::nullopt;
  return core::event_of(core::CarCrashReport{name_, pending_.front().number, pending_.front().at});
}

bool Device::is_given_up(const Dispatch& state, ClientSession session) const {
  const Unit* const self = find_in(state);
  return self != nullptr && self->session == session.number && !self->here();
}

Submission Device::gone_event(ClientSession session) const {
  return core::event_of(core::UnitGone{name_, kind_, session.number});
}

bool Device::registered(const Dispatch& state, ClientSession session) const {
  const Unit* const self = find_in(state);
  return self != nullptr && self->session == session.number && self->server == session.server;
}

// The first report of a session, or the next one.
Submission Device::report_event(const Dispatch& state, ClientSession session, core::UnitReport report) const {
  const bool first = !registered(state, session);
  report.unit = name_, report.kind = kind_, report.at = place_;
  report.server = session.server, report.session = session.number;
  report.number = first ? 1 : find_in(state)->number + 1;
  if (first) return core::event_of(report);
  return core::event_of(report, {find_in(state)->cause});
}

std::optional<Submission> Ambulance::next_event(Instant now, const Dispatch& state, ClientSession session,
                                                const DispatchLoad& load) {
  if (!registered(state, session)) return report_event(state, session, {});
  const Unit& self = *find_in(state);
  const core::CarCrash* const crash = state.crash(self.crash);
  if (crash == nullptr)
    crash_.clear();
  else if (crash_ != self.crash || step_ != crash->step)
    on_step(now, state, self, *crash);
  if (self.at != place_) return report_event(state, session, {});
  if (crash == nullptr || step_ < core::DispatchStep::dispatched || step_ > core::DispatchStep::at_hospital)
    return std::nullopt;
  if (now < since_ + (step_ == core::DispatchStep::at_hospital ? load.handover : load.leg)) return std::nullopt;
  const auto next = static_cast<core::DispatchStep>(static_cast<std::uint8_t>(step_) + 1);
  return core::event_of(core::StepTaken{crash_, next, name_, {}}, {crash->cause});
}

void Ambulance::on_step(Instant now, const Dispatch& state, const Unit& self, const core::CarCrash& crash) {
  crash_ = self.crash, step_ = crash.step, since_ = now;
  const Unit* const hospital = state.unit(core::UnitKind::hospital, crash.hospital);
  if (step_ == core::DispatchStep::arrived) place_ = crash.at;
  if (step_ == core::DispatchStep::at_hospital && hospital != nullptr) place_ = hospital->at;
}

std::optional<Submission> Hospital::next_event(Instant now, const Dispatch& state, ClientSession session,
                                               const DispatchLoad& load) {
  const Unit* const self = find_in(state);
  for (; self != nullptr && admitted_ < self->admitted; ++admitted_) patients_.push_back(now + load.stay);
  while (!patients_.empty() && patients_.front() <= now) patients_.pop_front();
  const std::int64_t free = beds_ - static_cast<std::int64_t>(patients_.size());
  if (registered(state, session) && self->beds == free) return std::nullopt;
  core::UnitReport report;
  report.beds = free, report.admitted = admitted_;
  return report_event(state, session, report);
}

}  // namespace sim
