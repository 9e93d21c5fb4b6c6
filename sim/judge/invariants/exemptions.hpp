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
  std::string_view name, invariants, when, bound;
};

// By Exemption. The reference of the scenario format prints this table.
constexpr std::array<ExemptionRule, kExemptions> kExemptionRules{{
    {"no_quorum", "all three",
     "No quorum is well (`progress`) or connected (the others), or the group has halted because a quorum lost its "
     "memory. With `quorum: none`, no quorum is ever well. For `progress` also: events wait at a node outside "
     "the well quorum, or the load takes over a quarter of the bandwidth.",
     "Until the faults end, or a quorum has its memory again; for the load, the whole run."},
    {"bad_link", "all three",
     "Messages that a `link` fault delayed are still in transit; for `progress`, only from or to the member or its "
     "leader, if it has one. For `liveness` and `bully` also: a `link` fault is in force and a majority is "
     "[troubled](verdicts.md#a-troubled-minority), or a connected group is not fully connected.",
     "Until the fault ends and messages on that link arrive in order; after a quorum becomes quicker, eight times the "
     "difference. Closed links delay the deadline for deliveries by three election timeouts."},
    {"settling", "`liveness`, `bully`",
     "The run starts, a fault begins or ends, or the voters change. For `bully` also: the highest member loses the "
     "lead.",
     "`expect.settle`. If the whole group has started again without a voter, also two election timeouts."},
    {"election", "all three",
     "A fault takes the leader or a candidate, a quorum forms, or `messages:` drops or delays one while a member has "
     "no leader. For `liveness` and `bully`: nobody leads, for whatever reason.",
     "The election time, and only until four round trips after the member has a leader in the well quorum. With "
     "`takeover: eager`, also the transfer time of what a candidate lacks. For `liveness` and `bully`: "
     "[one election](verdicts.md#liveness). If the whole group has started again without a voter, also two election "
     "timeouts."},
    {"slow_node", "all three",
     "The leader runs, but its disk or links are slow. For `bully`: a lower member leads while not all links and disks "
     "are [good](verdicts.md#bully).",
     "The election time, 20 heartbeat intervals and the time for 256 KiB on its thinnest link, counted from two "
     "election timeouts into its term. It gets one more term; with links too thin for the load, one whenever another "
     "node has led for `election_timeout`. For `bully`: until they are good."},
    {"catching_up", "`progress`, `bully`", "A member lacks entries when it returns, or when another one fails.",
     "Until it has them; at most the election time, two repeats and the transfer time of what it lacks."},
    {"lost_message", "`progress`",
     "Links lose messages, `messages:` drops or delays one, or a member or its link to the leader was away.",
     "Lossy links: the repeats after which the chance of failure is below 1 in 10,000,000; under a leader that "
     "loses over 10%, at most those for 10%, the election time and 20 heartbeat intervals. Otherwise at most two "
     "repeats, or the detection time for a link that stays closed."},
    {"lost_cause", "`progress`", "A member's oldest event waits for a cause that is not decided.",
     "`hold_timeout` for each such event and leader."},
    {"transfer", "`progress`", "The event, and those ahead of it, occupy links and disks.",
     "Eight round trips and syncs, and their transfer time."},
    {"only_standbys", "all three",
     "All well members are standbys, which relieve nobody, and they reach a slow voter that leads or is no standby. "
     "For `liveness` and `bully`: that voter is troubled, and nobody leads. `stability` skips the terms of that time.",
     "While that voter is within their reach."},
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
