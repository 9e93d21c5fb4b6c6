// Emergency dispatch as a replicated state machine: its state is a pure function of the delivered events. An event that
// does not fit the state, because another one came first or because it comes twice, changes nothing at any node. So any
// node may propose any event, any number of times.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/apps/city/facts.hpp"
#include "core/event/event.hpp"

namespace core {

// A car reports a crash. `number` counts the reports of one car, from 1, so that a repeated report is recognised; 0:
// the car does not count, and each report is a new crash. A car that starts again does not know its last number. So the
// upper 32 bits are a session, which it draws at each start, and each session counts by itself.
struct CarCrashReport {
  std::string car;
  std::uint64_t number = 0;
  GeoPoint at;

  static constexpr std::uint32_t session_of(std::uint64_t n) { return static_cast<std::uint32_t>(n >> 32); }
  static constexpr std::string_view kType = "dispatch.reported";
  static void fields(auto& m, auto&& visit) { visit("car", m.car), visit("number", m.number), visit("at", m.at); }
};

enum class UnitKind : std::uint8_t { ambulance, hospital };

// An ambulance or a hospital reports its state, through the server that it is connected to. Each connection is a
// session, numbered from 1: a report with a higher session moves the unit to that server; older sessions, and older
// reports of the same session, are ignored.
struct UnitReport {
  std::string unit;
  UnitKind kind{};
  Member server = kNobody;
  std::uint64_t session = 0, number = 0;
  GeoPoint at;
  bool available = true;       // ambulance: it accepts calls
  std::int64_t beds = 0;       // hospital: beds without a patient
  std::uint64_t admitted = 0;  // hospital: patients from ambulances whom `beds` already counts

  static constexpr std::string_view kType = "dispatch.unit";
  static void fields(auto& m, auto&& visit) {
    visit("unit", m.unit), visit("kind", m.kind), visit("server", m.server), visit("session", m.session);
    visit("number", m.number), visit("at", m.at), visit("available", m.available), visit("beds", m.beds);
    visit("admitted", m.admitted);
  }
};

// The unit is lost: its server has been unreachable for DispatchPlan::give_back.
struct UnitGone {
  std::string unit;
  UnitKind kind{};
  std::uint64_t session = 0;

  static constexpr std::string_view kType = "dispatch.gone";
  static void fields(auto& m, auto&& visit) {
    visit("unit", m.unit), visit("kind", m.kind), visit("session", m.session);
  }
};

// A crash goes one step further. The type of the event is "dispatch." and the name of the step. It must depend on the
// event of the step before: otherwise it was made for an older state and is ignored. `ambulance` is the one that the
// crash has or gets; `hospital` counts only for the step hospital_allocated.
struct StepTaken {
  std::string crash;
  DispatchStep step{};
  std::string ambulance, hospital;

  static void fields(auto& m, auto&& visit) {
    visit("crash", m.crash), visit("step", m.step), visit("ambulance", m.ambulance), visit("hospital", m.hospital);
  }
};

struct CarCrash {
  std::string car;
  GeoPoint at;
  DispatchStep step{};
  std::string ambulance, hospital;
  EventId cause;          // the event of its last step
  std::uint64_t age = 0;  // 1 for the first crash that was reported, and so on

  static void fields(auto& m, auto&& visit) {
    visit("car", m.car), visit("at", m.at), visit("step", m.step), visit("ambulance", m.ambulance);
    visit("hospital", m.hospital), visit("cause", m.cause), visit("age", m.age);
  }
};

// An ambulance or a hospital.
struct Unit {
  GeoPoint at;
  Member server = kNobody;  // that it is connected to, or was last; kNobody: the unit is lost
  std::uint64_t session = 0, number = 0;
  EventId cause;               // the event that last freed it or changed its beds
  bool available = false;      // ambulance
  std::string crash;           // ambulance: the one that it serves; empty: none
  std::int64_t beds = 0;       // hospital: beds without a patient
  std::int64_t reserved = 0;   // hospital: how many of these are kept for patients on their way
  std::uint64_t admitted = 0;  // hospital: patients that ambulances have brought

  [[nodiscard]] bool here() const { return server != kNobody; }
  [[nodiscard]] bool free() const { return here() && available && crash.empty(); }
  [[nodiscard]] std::int64_t beds_free() const { return beds - reserved; }

  static void fields(auto& m, auto&& visit) {
    visit("at", m.at), visit("server", m.server), visit("session", m.session), visit("number", m.number);
    visit("cause", m.cause), visit("available", m.available), visit("crash", m.crash), visit("beds", m.beds);
    visit("reserved", m.reserved), visit("admitted", m.admitted);
  }
};

class Dispatch {
 public:
  using Units = std::map<std::string, Unit>;

  // Returns the step that a crash has taken, if the event had this effect. REQUIRES: its type begins with "dispatch.".
  std::optional<DispatchFact> apply(const Event& event);

  [[nodiscard]] const CarCrash* crash(const std::string& id) const;
  // Crashes that are not completed, by name; and their names by age, the oldest first.
  [[nodiscard]] const std::map<std::string, CarCrash>& crashes() const { return crashes_; }
  [[nodiscard]] const std::map<std::uint64_t, std::string>& by_age() const { return by_age_; }
  [[nodiscard]] const Units& ambulances() const { return ambulances_; }
  [[nodiscard]] const Units& hospitals() const { return hospitals_; }
  [[nodiscard]] const Units& units(UnitKind kind) const {
    return kind == UnitKind::ambulance ? ambulances_ : hospitals_;
  }
  [[nodiscard]] const Unit* unit(UnitKind kind, const std::string& id) const;
  [[nodiscard]] std::uint64_t completed() const { return completed_; }
  // The highest report number of this car.
  [[nodiscard]] std::uint64_t reports_of(const std::string& car, std::uint32_t session = 0) const;

  static void fields(auto& m, auto&& visit) {
    visit("crashes", m.crashes_), visit("by_age", m.by_age_), visit("ambulances", m.ambulances_);
    visit("hospitals", m.hospitals_), visit("last_report", m.last_report_), visit("reports", m.reports_);
    visit("completed", m.completed_);
  }

 private:
  std::optional<DispatchFact> report(const Event& event);
  void update_unit(const Event& event);
  void remove_unit(const Event& event);
  std::optional<DispatchFact> advance(const Event& event);
  bool allocate_ambulance(CarCrash& crash, const StepTaken& step);
  bool allocate_hospital(CarCrash& crash, const StepTaken& step);
  void admit(CarCrash& crash, EventId cause);
  void free_units(CarCrash& crash, EventId cause);
  [[nodiscard]] DispatchFact fact(const std::string& id, const CarCrash& crash) const;

  std::map<std::string, CarCrash> crashes_;      // open ones
  std::map<std::uint64_t, std::string> by_age_;  // names of open ones
  Units ambulances_, hospitals_;
  std::map<std::string, std::uint64_t> last_report_;  // by car
  std::uint64_t reports_ = 0, completed_ = 0;
};

// "car7/3" is the third report of car7. For a car that does not count its reports, the event: "car7/2.17".
std::string name_of_crash(const CarCrashReport& report, EventId event);

}  // namespace core
