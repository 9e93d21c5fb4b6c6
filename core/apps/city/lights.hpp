// Traffic lights as a replicated state machine: its state is a pure function of the delivered events. Calls and greens
// are numbered at each intersection, and an event names the number that it follows. So an event that was made from an
// older state changes nothing.
//
//   lights.call      a phase comes next; its lamps are asked to report
//   lights.ready     a lamp has answered, with the time that its own clock shows
//   lights.green     the lamps that are ready may show green; each lease lasts LightsPlan::lease() from that time
//                    on, by the lamp's own clock
//   lights.red       a lamp is red again, and stays so until another green
//   lights.cut       a green ends early
//   lights.corridor  an ambulance needs these lamps
//   lights.demand    so many cars wait at a lamp
//
// A node proposes lights.green only when it knows that all earlier greens of the intersection are over
// (lights_controller.hpp). If it has missed one, its event has the wrong number and changes nothing.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/apps/city/facts.hpp"
#include "core/apps/city/lamp.hpp"
#include "core/apps/city/plan.hpp"
#include "core/event/event.hpp"

namespace core {

struct LightsCall {
  std::uint32_t intersection = 0, phase = 0;
  std::uint64_t call = 0;  // the number of this call: one more than the last at this intersection

  static constexpr std::string_view kType = "lights.call";
  static void fields(auto& m, auto&& visit) {
    visit("intersection", m.intersection), visit("phase", m.phase), visit("call", m.call);
  }
};

struct LightsReady {
  LampName lamp;
  std::uint64_t call = 0;  // the call that it answers
  std::uint64_t boot = 0;  // as in LampReport
  Instant clock;

  static constexpr std::string_view kType = "lights.ready";
  static void fields(auto& m, auto&& visit) {
    visit("lamp", m.lamp), visit("call", m.call), visit("boot", m.boot), visit("clock", m.clock);
  }
};

struct LightsGreen {
  std::uint32_t intersection = 0;
  std::uint64_t call = 0;    // the call whose lamps become green
  std::uint64_t number = 0;  // the number of this green: one more than the last at this intersection

  static constexpr std::string_view kType = "lights.green";
  static void fields(auto& m, auto&& visit) {
    visit("intersection", m.intersection), visit("call", m.call), visit("number", m.number);
  }
};

struct LightsRed {
  LampName lamp;
  std::uint64_t over = 0;  // no green up to this number will be shown again

  static constexpr std::string_view kType = "lights.red";
  static void fields(auto& m, auto&& visit) { visit("lamp", m.lamp), visit("over", m.over); }
};

struct LightsCut {
  std::uint32_t intersection = 0;
  std::uint64_t number = 0;  // the green that ends

  static constexpr std::string_view kType = "lights.cut";
  static void fields(auto& m, auto&& visit) { visit("intersection", m.intersection), visit("number", m.number); }
};

// The lamps on the route of an ambulance, for one leg of its drive.
struct LightsCorridor {
  std::string crash;
  DispatchStep leg{};  // dispatched: to the crash; transporting: to the hospital
  std::vector<LampName> stops;

  static constexpr std::string_view kType = "lights.corridor";
  static void fields(auto& m, auto&& visit) { visit("crash", m.crash), visit("leg", m.leg), visit("stops", m.stops); }
};

struct LightsDemand {
  LampName lamp;
  std::uint32_t cars = 0;  // how many wait there

  static constexpr std::string_view kType = "lights.demand";
  static void fields(auto& m, auto&& visit) { visit("lamp", m.lamp), visit("cars", m.cars); }
};

struct Approach {
  std::uint64_t leased = 0;      // the last green that it was granted; it can still show it while `over` is lower
  std::uint64_t over = 0;        // no green up to this number will be shown again
  std::uint64_t ready_call = 0;  // the last call that it answered; `boot` and `clock` are from that answer
  std::uint64_t boot = 0;
  Instant clock;
  std::uint32_t cars = 0;  // waiting, as last reported; 0 after a green

  [[nodiscard]] bool open() const { return leased > over; }
  static void fields(auto& m, auto&& visit) {
    visit("leased", m.leased), visit("over", m.over), visit("ready_call", m.ready_call), visit("boot", m.boot);
    visit("clock", m.clock), visit("cars", m.cars);
  }
};

struct Intersection {
  std::uint64_t calls = 0, greens = 0;  // the numbers of the last call and the last green
  std::uint32_t called = 0;             // the phase of the last call
  bool calling = false;                 // the last call has led to no green yet
  std::uint32_t phase = 0;              // of the last green
  bool cut = false;                     // that green ends early
  std::vector<Approach> approaches;
  std::vector<std::uint64_t> turns;                             // by phase: the number of its last call
  std::vector<std::pair<std::string, std::uint32_t>> corridor;  // crash and approach, in the order of the requests

  static void fields(auto& m, auto&& visit) {
    visit("calls", m.calls), visit("greens", m.greens), visit("called", m.called), visit("calling", m.calling);
    visit("phase", m.phase), visit("cut", m.cut), visit("approaches", m.approaches), visit("turns", m.turns);
    visit("corridor", m.corridor);
  }
};

class Lights {
 public:
  Lights() = default;
  explicit Lights(const LightsPlan& plan);

  // Appends the commands for the lamps of the whole city; a node sends those to its own lamps only. REQUIRES: the type
  // of the event begins with "lights.".
  void apply(const Event& event, const LightsPlan& plan, std::vector<LampCommand>& commands);
  // Appends the greens that were granted last and are not over, as far as this state knows.
  void repeat_greens(const LightsPlan& plan, std::vector<LampCommand>& commands) const;
  // The ambulance of this crash needs no green any more.
  void end_corridor(const std::string& crash);

  [[nodiscard]] const std::vector<Intersection>& intersections() const { return intersections_; }
  // Which phase comes next: one that was not called for a whole round; else the one that an ambulance needs; else the
  // one that LightsPlan::order says. So every phase comes at least once in phases() + 2 calls, whatever is asked for.
  // (A call that no lamp answers is repeated once in between, see lights_controller.cpp.)
  [[nodiscard]] std::uint32_t next_phase(std::uint32_t intersection, const LightsPlan& plan) const;
  // The phase that an ambulance needs. Nothing if there is none, or if another phase has waited for a whole round.
  [[nodiscard]] std::optional<std::uint32_t> phase_for_ambulance(std::uint32_t intersection,
                                                                 const LightsPlan& plan) const;
  [[nodiscard]] bool has_corridor(const std::string& crash, DispatchStep leg) const;
  // The state has the intersections and approaches of the plan. Asked before a state from the network is used.
  [[nodiscard]] bool fits(const LightsPlan& plan) const;

  static void fields(auto& m, auto&& visit) { visit("intersections", m.intersections_), visit("legs", m.legs_); }

 private:
  void call(const LightsCall& event, const LightsPlan& plan, std::vector<LampCommand>& commands);
  void green(const LightsGreen& event, const LightsPlan& plan, std::vector<LampCommand>& commands);
  void cut(const LightsCut& event, const LightsPlan& plan, std::vector<LampCommand>& commands);
  void ready(const LightsReady& event, const LightsPlan& plan);
  void red(const LightsRed& event, const LightsPlan& plan);
  void corridor(const LightsCorridor& event, const LightsPlan& plan);
  void demand(const LightsDemand& event);
  Intersection* find(std::uint32_t intersection);
  Approach* find(LampName lamp);

  std::vector<Intersection> intersections_;
  std::map<std::string, DispatchStep> legs_;  // by crash: the leg that its last corridor is for
};

}  // namespace core
