#include "core/apps/city/dispatch.hpp"

#include <algorithm>
#include <utility>

#include "core/apps/city/events.hpp"

namespace core {
namespace {

// "car7", or "car7~1234".
std::string with_session(const std::string& car, std::uint32_t session) {
  return session == 0 ? car : car + "~" + std::to_string(session);
}

// The step that must come before. Not for `released` and the first two steps: advance() handles them.
DispatchStep before(DispatchStep step) {
  return static_cast<DispatchStep>(static_cast<std::uint8_t>(step) - 1);
}

bool waits(const CarCrash& crash) {
  return crash.step == DispatchStep::reported || crash.step == DispatchStep::queued ||
         crash.step == DispatchStep::released;
}

// The ambulance and the bed can still be given to others.
bool can_be_released(const CarCrash& crash) {
  return crash.step >= DispatchStep::ambulance_allocated && crash.step <= DispatchStep::transporting;
}

}  // namespace

std::string name_of_crash(const CarCrashReport& report, EventId event) {
  if (report.number != 0)
    return with_session(report.car, CarCrashReport::session_of(report.number)) + "/" +
           std::to_string(report.number & UINT32_MAX);
  return report.car + "/" + std::to_string(event.origin) + "." + std::to_string(event.number);
}

std::optional<DispatchFact> Dispatch::apply(const Event& event) {
  if (event.type == CarCrashReport::kType) return report(event);
  if (event.type == UnitReport::kType)
    update_unit(event);
  else if (event.type == UnitGone::kType)
    remove_unit(event);
  else
    return advance(event);
  return std::nullopt;
}

std::optional<DispatchFact> Dispatch::report(const Event& event) {
  const auto report = value_in<CarCrashReport>(event.payload);
  if (!report || report->car.empty() || !report->at.valid()) return std::nullopt;
  std::uint64_t& last = last_report_[with_session(report->car, CarCrashReport::session_of(report->number))];
  if (report->number != 0 && report->number <= last) return std::nullopt;
  last = std::max(last, report->number);
  const std::string id = name_of_crash(*report, event.id);
  const auto [place, fresh] = crashes_.try_emplace(id);
  if (!fresh) return std::nullopt;
  by_age_[++reports_] = id;
  CarCrash& crash = place->second;
  crash.car = report->car, crash.at = report->at;
  crash.cause = event.id;
  crash.age = reports_;
  return fact(id, crash);
}

// The hospital's own count of beds can be older than this state. So patients whom it has not counted yet are
// subtracted, and reserved beds stay reserved.
void Dispatch::update_unit(const Event& event) {
  const auto report = value_in<UnitReport>(event.payload);
  if (!report || report->unit.empty() || report->kind > UnitKind::hospital || !report->at.valid()) return;
  if (report->session == 0) return;
  Units& units = report->kind == UnitKind::ambulance ? ambulances_ : hospitals_;
  Unit& unit = units[report->unit];
  const bool moves = report->session > unit.session;
  const bool goes_on = report->session == unit.session && report->server == unit.server && report->number > unit.number;
  if (!moves && !goes_on) return;
  unit.at = report->at;
  unit.server = report->server;
  unit.session = report->session, unit.number = report->number;
  unit.cause = event.id;
  unit.available = report->available;
  const auto unknown = static_cast<std::int64_t>(unit.admitted - std::min(report->admitted, unit.admitted));
  unit.beds = std::max(std::clamp<std::int64_t>(report->beds, 0, 1'000'000) - unknown, unit.reserved);
}

void Dispatch::remove_unit(const Event& event) {
  const auto gone = value_in<UnitGone>(event.payload);
  if (!gone || gone->kind > UnitKind::hospital) return;
  Units& units = gone->kind == UnitKind::ambulance ? ambulances_ : hospitals_;
  const auto found = units.find(gone->unit);
  if (found != units.end() && found->second.session == gone->session) found->second.server = kNobody;
}

std::optional<DispatchFact> Dispatch::advance(const Event& event) {
  const auto step = value_in<StepTaken>(event.payload);
  if (!step || step->step == DispatchStep::reported || step->step > DispatchStep::released) return std::nullopt;
  const auto found = crashes_.find(step->crash);
  if (found == crashes_.end()) return std::nullopt;
  CarCrash& crash = found->second;
  if (std::count(event.depends_on.begin(), event.depends_on.end(), crash.cause) == 0) return std::nullopt;
  if (step->step == DispatchStep::queued) {
    if (crash.step != DispatchStep::reported) return std::nullopt;
  } else if (step->step == DispatchStep::ambulance_allocated) {
    if (!allocate_ambulance(crash, *step)) return std::nullopt;
  } else if (crash.ambulance != step->ambulance) {
    return std::nullopt;
  } else if (step->step == DispatchStep::released ? !can_be_released(crash) : crash.step != before(step->step)) {
    return std::nullopt;
  } else if (step->step == DispatchStep::hospital_allocated && !allocate_hospital(crash, *step)) {
    return std::nullopt;
  }
  crash.step = step->step;
  crash.cause = event.id;
  if (crash.step == DispatchStep::at_hospital) admit(crash, event.id);
  if (crash.step != DispatchStep::completed && crash.step != DispatchStep::released) return fact(found->first, crash);

  const CarCrash allotted = crash;
  free_units(crash, event.id);
  const DispatchFact told = fact(found->first, allotted);
  if (crash.step == DispatchStep::completed) {
    ++completed_;
    by_age_.erase(crash.age);
    crashes_.erase(found);
  }
  return told;
}

bool Dispatch::allocate_ambulance(CarCrash& crash, const StepTaken& step) {
  const auto found = ambulances_.find(step.ambulance);
  if (!waits(crash) || found == ambulances_.end() || !found->second.free()) return false;
  crash.ambulance = step.ambulance;
  found->second.crash = step.crash;
  return true;
}

bool Dispatch::allocate_hospital(CarCrash& crash, const StepTaken& step) {
  const auto found = hospitals_.find(step.hospital);
  if (found == hospitals_.end() || !found->second.here() || found->second.beds_free() <= 0) return false;
  crash.hospital = step.hospital;
  ++found->second.reserved;
  return true;
}

// The patient gets the reserved bed.
void Dispatch::admit(CarCrash& crash, EventId cause) {
  Unit& hospital = hospitals_[crash.hospital];
  --hospital.reserved;
  --hospital.beds;
  ++hospital.admitted;
  hospital.cause = cause;
}

// Frees the ambulance, and the bed if the patient never reached it.
void Dispatch::free_units(CarCrash& crash, EventId cause) {
  Unit& ambulance = ambulances_[crash.ambulance];
  ambulance.crash.clear();
  ambulance.cause = cause;
  if (crash.step == DispatchStep::released && !crash.hospital.empty()) {
    Unit& hospital = hospitals_[crash.hospital];
    --hospital.reserved;
    hospital.cause = cause;
  }
  crash.ambulance.clear();
  crash.hospital.clear();
}

const CarCrash* Dispatch::crash(const std::string& id) const {
  const auto found = crashes_.find(id);
  return found == crashes_.end() ? nullptr : &found->second;
}

const Unit* Dispatch::unit(UnitKind kind, const std::string& id) const {
  const auto found = units(kind).find(id);
  return found == units(kind).end() ? nullptr : &found->second;
}

std::uint64_t Dispatch::reports_of(const std::string& car, std::uint32_t session) const {
  const auto found = last_report_.find(with_session(car, session));
  return found == last_report_.end() ? 0 : found->second;
}

DispatchFact Dispatch::fact(const std::string& id, const CarCrash& crash) const {
  DispatchFact fact{.crash = id, .step = crash.step, .ambulance = crash.ambulance, .hospital = crash.hospital};
  for (const auto& [name, hospital] : hospitals_)
    if (crash.hospital.empty() || crash.hospital == name) fact.beds_free += hospital.beds_free();
  return fact;
}

}  // namespace core
