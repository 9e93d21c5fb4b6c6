// What the city writes to the trace: steps of crashes and colours of lamps.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/app/payload.hpp"
#include "core/apps/city/plan.hpp"
#include "core/base/time.hpp"

namespace core {

// The steps of emergency dispatch for one crash. `released`: its ambulance and bed were freed for others, and the crash
// waits again.
enum class DispatchStep : std::uint8_t {
  reported,
  queued,
  ambulance_allocated,
  hospital_allocated,
  dispatched,
  arrived,
  transporting,
  at_hospital,
  completed,
  released,
};
constexpr std::size_t kDispatchSteps = 10;

constexpr std::string_view name_of(DispatchStep step) {
  constexpr std::array<std::string_view, kDispatchSteps> names{
      "reported", "queued",       "ambulance_allocated", "hospital_allocated", "dispatched",
      "arrived",  "transporting", "at_hospital",         "completed",          "released"};
  return names[static_cast<std::size_t>(step)];
}

// A node has applied an event that took a crash one step further.
struct DispatchFact {
  std::string crash;
  DispatchStep step{};
  std::string ambulance{}, hospital{};  // empty: none allocated; `released`: the ones that were freed
  std::int64_t beds_free = 0;           // of that hospital; if none is allocated, of all hospitals together

  static void fields(auto& m, auto&& visit) {
    visit("crash", m.crash), visit("step", m.step), visit("ambulance", m.ambulance);
    visit("hospital", m.hospital), visit("beds_free", m.beds_free);
  }
};

enum class Colour : std::uint8_t { red, yellow, green };
constexpr std::size_t kColours = 3;

constexpr std::string_view name_of(Colour colour) {
  constexpr std::array<std::string_view, kColours> names{"RED", "YELLOW", "GREEN"};
  return names[static_cast<std::size_t>(colour)];
}

// A lamp has changed its colour.
struct LightFact {
  LampName lamp;
  Colour colour{};
  Instant until;  // true time at which it changes by itself, if no command comes first; red: the time of this change

  static void fields(auto& m, auto&& visit) {
    visit("lamp", m.lamp), visit("colour", m.colour), visit("until", m.until);
  }
};

}  // namespace core
