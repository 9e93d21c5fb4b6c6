// The named reasons for which time does not count against `progress`, `liveness` and `bully`. Other rules skip single
// cases under the same names: see tools/docs/verdicts.md.
//
// An exemption is an interval that begins at the present and has a bound. It stops the clock of a deadline, and never
// sets that clock back.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace sim {

// Where several apply, the time is booked to the first.
enum class Exemption : std::uint8_t {
  no_quorum,
  bad_link,
  settling,
  election,
  slow_node,
  catching_up,
  lost_message,
  lost_cause,
  transfer,
  only_standbys,
};
constexpr std::size_t kExemptions = 10;

struct ExemptionRule {
  std::string_view name, when;
};

// By Exemption. The reference of the scenario format prints this table, and sim/judge/README.md has the bounds.
constexpr std::array<ExemptionRule, kExemptions> kExemptionRules{{
    {"no_quorum", "No majority is running, connected and fast enough for the load."},
    {"bad_link", "Links delay or lose too much, or some nodes are connected only through others."},
    {"settling", "The run has just started, a fault has just begun or ended, or the voters have changed."},
    {"election", "A leader is being elected."},
    {"slow_node", "The leader runs, but its disk or links are slow."},
    {"catching_up", "A member fetches entries that it lacks."},
    {"lost_message", "A message may have to be repeated."},
    {"lost_cause", "An event waits for a cause that is not decided."},
    {"transfer", "The event, and those ahead of it, occupy links and disks."},
    {"only_standbys", "All healthy members are standbys, which relieve no slow leader."},
}};

constexpr std::string_view name_of(Exemption exemption) {
  return kExemptionRules[static_cast<std::size_t>(exemption)].name;
}

// Why `progress` lets the events of a node wait.
struct Excuse {
  core::Member node = core::kNobody;
  Exemption exemption{};
  std::string_view why{};  // its cause, in words
};

// A rule that has judged less than this share of its time or its cases is "barely tested".
constexpr int kBarelyOneIn = 10;

// How much of a run counted against one invariant. Time in which only some members of the well quorum were exempt is
// booked in proportion.
struct JudgedTime {
  std::string_view invariant;
  core::Duration total{};
  std::array<core::Duration, kExemptions> exempt{};
  // Only `progress`, summed over the members: how long events waited, and how much of that was not exempt.
  core::Duration waited{}, waited_judged{};
  std::uint64_t events = 0, events_judged = 0;  // those that were decided, or overdue, without an exemption
  core::Duration longest_allowed{};             // to an event when it was accepted
  core::Duration overloaded{};  // the part of `no_quorum` in which only the load kept a quorum from being well

  void book(Exemption exemption, core::Duration time) {
    core::Duration& sum = exempt[static_cast<std::size_t>(exemption)];
    sum = sum + time;
  }
  [[nodiscard]] core::Duration judged() const {
    core::Duration left = total;
    for (const core::Duration time : exempt) left = left - time;
    return left < core::Duration{} ? core::Duration{} : left;
  }
  [[nodiscard]] bool is_barely_judged() const {
    return events > 0 ? events_judged * kBarelyOneIn < events : judged() < total / kBarelyOneIn;
  }
};

}  // namespace sim
