// The clients of emergency dispatch as small values. Given the state that its server shows, each decides which event to
// submit next. A client remembers only what the real device would know by itself. So if an event is lost on the way,
// the client finds that the state has not changed and submits it again.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/apps/city/dispatch.hpp"
#include "core/event/submission.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

// A client's connection to a server. Each new connection has the next number.
struct ClientSession {
  Member server = 0;
  std::uint64_t number = 1;
};

// Reports its crashes one after the other, each until it is in the state.
class Car {
 public:
  explicit Car(std::string name) : name_{std::move(name)} {}

  void crash(core::GeoPoint at) { pending_.push_back({++reports_, at}); }
  [[nodiscard]] bool idle() const { return pending_.empty(); }
  std::optional<core::Submission> next_event(const core::Dispatch& state);

 private:
  struct Report {
    std::uint64_t number = 0;
    core::GeoPoint at;
  };
  std::string name_;
  std::uint64_t reports_ = 0;
  std::deque<Report> pending_;  // reports that are not in the state yet, oldest first
};

// Common parts of ambulances and hospitals: they are registered at one server.
class Device {
 public:
  Device(std::string name, core::UnitKind kind, core::GeoPoint place)
      : name_{std::move(name)}, kind_{kind}, place_{place} {}

  // Null: the state does not contain it.
  [[nodiscard]] const core::Unit* find_in(const core::Dispatch& state) const { return state.unit(kind_, name_); }
  // The state says that it is gone, although its session goes on. So it has to begin a new session.
  [[nodiscard]] bool is_given_up(const core::Dispatch& state, ClientSession session) const;
  [[nodiscard]] core::Submission gone_event(ClientSession session) const;

 protected:
  [[nodiscard]] bool registered(const core::Dispatch& state, ClientSession session) const;
  [[nodiscard]] core::Submission report_event(const core::Dispatch& state, ClientSession session,
                                              core::UnitReport report) const;

  std::string name_;
  core::UnitKind kind_;
  core::GeoPoint place_;
};

// Drives for the time that each leg takes, and then reports the next step.
class Ambulance : public Device {
 public:
  Ambulance(std::string name, core::GeoPoint place) : Device(std::move(name), core::UnitKind::ambulance, place) {}
  std::optional<core::Submission> next_event(core::Instant now, const core::Dispatch& state, ClientSession session,
                                             const DispatchLoad& load);

 private:
  void on_step(core::Instant now, const core::Dispatch& state, const core::Unit& self, const core::CarCrash& crash);

  std::string crash_;  // the crash that it serves; empty: none
  core::DispatchStep step_{};
  core::Instant since_;  // when it learned of this step
};

// Reports its free beds. A patient leaves after a while.
class Hospital : public Device {
 public:
  Hospital(std::string name, core::GeoPoint place, std::uint32_t beds)
      : Device(std::move(name), core::UnitKind::hospital, place), beds_{beds} {}
  std::optional<core::Submission> next_event(core::Instant now, const core::Dispatch& state, ClientSession session,
                                             const DispatchLoad& load);

 private:
  std::int64_t beds_;
  std::uint64_t admitted_ = 0;          // patients so far
  std::deque<core::Instant> patients_;  // when each present patient leaves
};

}  // namespace sim
