// The settings of emergency dispatch and of traffic lights. All members agree on them before they start.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/apps/city/geo_point.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/group/app_settings.hpp"

namespace core {

// Emergency dispatch: cars report crashes; each crash gets an ambulance, and its patient a hospital bed.
struct DispatchPlan {
  bool on = false;
  // When a server has been unreachable for so long, the ambulances and hospitals that are still connected to it are
  // considered lost, and what they were allocated to is given to others.
  Duration give_back = Duration::s(10);
  // A node waits so much longer, for clients that are slow to find another server. Members compare the sum, which is
  // what the user of a node knows as `give_back`.
  Duration grace{};

  [[nodiscard]] Duration patience() const { return give_back + grace; }

  static void fields(auto& m, auto&& visit) { visit("on", m.on), visit("give_back", m.give_back.ns); }
};

// Which phase of an intersection comes next: the one that has waited longest, or the one with the most waiting cars
// (but every phase comes at least once in two rounds).
enum class PhaseOrder : std::uint8_t { round_robin, demand };

// One lamp: there is one for each approach of an intersection. Both count from 0.
struct LampName {
  std::uint32_t intersection = 0, approach = 0;
  static void fields(auto& m, auto&& visit) { visit("intersection", m.intersection), visit("approach", m.approach); }
  friend auto operator<=>(const LampName&, const LampName&) = default;
};

// Traffic lights. The intersections form a square grid, `block` apart, numbered row by row from the south-west corner.
// Four approaches are north, east, south and west.
struct LightsPlan {
  std::uint32_t intersections = 0;  // 0: there are no traffic lights
  std::uint32_t approaches = 4;
  Duration green = Duration::s(5), yellow = Duration::s(2), all_red = Duration::s(1);
  Duration min_green = Duration::s(2);  // also of a green that is cut short for an ambulance, or granted late
  PhaseOrder order = PhaseOrder::round_robin;
  bool leases = true;           // false: a lamp stays green until a command ends it, as in systems without leases
  GeoPoint corner;              // of the first intersection
  std::int64_t block = 10'000;  // in millionths of a degree; > 0
  std::uint32_t keepers = 0;    // only the first so many members have lamps attached; 0: all members

  // How long a green is valid, counted from the moment when its lamp reported "ready": the others clear (all_red), the
  // group agrees twice (3 s is ample), green, yellow.
  [[nodiscard]] Duration lease() const { return all_red + green + yellow + Duration::s(3); }

  // A phase is a set of approaches that may be green at the same time: two opposite ones of four; else a single one.
  [[nodiscard]] std::uint32_t phases() const { return approaches == 4 ? 2 : approaches; }
  [[nodiscard]] std::uint32_t phase_of(std::uint32_t approach) const { return approach % phases(); }
  [[nodiscard]] bool conflict(std::uint32_t a, std::uint32_t b) const { return phase_of(a) != phase_of(b); }

  // The member that a lamp is attached to. The lamps of an intersection are spread over different members, if possible.
  [[nodiscard]] Member keeper_of(LampName lamp, std::size_t members) const {
    return static_cast<Member>((lamp.intersection + lamp.approach) % (keepers == 0 ? members : keepers));
  }
  // How many intersections a row of the grid has.
  [[nodiscard]] std::uint32_t row() const {
    std::uint32_t side = 1;
    while (side * side < intersections) ++side;
    return side;
  }

  static void fields(auto& m, auto&& visit) {
    visit("intersections", m.intersections), visit("approaches", m.approaches), visit("green", m.green.ns);
    visit("yellow", m.yellow.ns), visit("all_red", m.all_red.ns), visit("min_green", m.min_green.ns);
    visit("order", m.order), visit("leases", m.leases), visit("corner", m.corner), visit("block", m.block);
    visit("keepers", m.keepers);
  }
};

// See core/group/app_settings.hpp.
struct CityPlan {
  static constexpr std::string_view kName = "city";
  DispatchPlan dispatch;
  LightsPlan lights;
  [[nodiscard]] bool empty() const { return !dispatch.on && lights.intersections == 0; }
  // False: a group of this size cannot use these settings.
  [[nodiscard]] bool valid(std::size_t members) const {
    return lights.approaches > 0 && lights.order <= PhaseOrder::demand && lights.corner.valid() && lights.block > 0 &&
           lights.keepers <= members;
  }
  [[nodiscard]] Settings settings() const;
  void add_to(Applications& apps, const Config& config, Member self) const;
  // Places that are reserved for later members get no lamps.
  void set_founders(std::size_t founders) { lights.keepers = static_cast<std::uint32_t>(founders); }
  static void fields(auto& m, auto&& visit) { visit("dispatch", m.dispatch), visit("lights", m.lights); }
};

}  // namespace core
