// The invariants that every run is checked for: those of the group first, then those of the applications.
#pragma once

#include <array>
#include <cstdint>

#include "sim/scenario/rules.hpp"

namespace sim {

// In the order of their rows.
enum class Invariant : std::uint8_t {
  epoch_leader,
  prefix_agreement,
  no_gap,
  integrity,
  fifo,
  causal,
  durability,
  monotone,
  bully,
  liveness,
  progress,
  stability,
  no_double_dispatch,
  beds,
  workflow_order,
  no_conflicting_green,
  yellow_time,
  no_starvation,
  linearizable,
  honesty,
  membership,
};

bool has_dispatch(const Scenario& scenario);
bool has_lights(const Scenario& scenario);
bool has_key_value(const Scenario& scenario);
bool has_liar(const Scenario& scenario);
bool may_change_voters(const Scenario& scenario);

constexpr Need kNeedsDispatch{has_dispatch, "the workload has no dispatch"};
constexpr Need kNeedsLights{has_lights, "the workload has no lights"};
constexpr Need kNeedsKeyValue{has_key_value, "the workload has no operations of the key-value store"};
constexpr Need kNeedsLiar{has_liar, "no fault makes a node a liar"};
constexpr Need kNeedsChanges{may_change_voters};

inline constexpr auto kInvariantRules = std::to_array<Rule>({
    {.name = "epoch_leader",
     .meaning = "No epoch has two leaders. A candidate needs the promises of a quorum, and a node promises an epoch "
                "to one candidate only.",
     .judged = judged::kByLeaders,
     .tested_by = "a leader"},
    {.name = "prefix_agreement",
     .meaning = "No two nodes deliver different events at the same sequence number.",
     .judged = judged::kByDeliveries | judged::kInOneOrder,
     .tested_by = "events that are delivered"},
    {.name = "no_gap",
     .meaning = "Each node delivers the sequence numbers 1, 2, 3 and so on without a gap. After a restart it "
                "continues where its surviving state ends.",
     .judged = judged::kByDeliveries,
     .tested_by = "events that are delivered"},
    {.name = "integrity",
     .meaning = "An event has one sequence number, is delivered at most once by each node, and only if it was "
                "submitted. A request that is answered as ordered, or as a repetition, is in the order once; one that "
                "is answered as rejected is not.",
     .judged = judged::kByDeliveries,
     .tested_by = "events that are delivered"},
    {.name = "fifo",
     .meaning = "The events of one node are delivered in the order in which they were submitted.",
     .judged = judged::kByDeliveries | judged::kInOneOrder,
     .tested_by = "events that are acknowledged"},
    {.name = "causal",
     .meaning = "An event is delivered after all events that it depends on. A repetition among those stands for its "
                "first copy.",
     .judged = judged::kByDeliveries,
     .tested_by = "a load with `chain: 3`, whose events can overtake their causes"},
    {.name = "durability",
     .meaning = "An acknowledged event is never lost and keeps its sequence number.",
     .judged = judged::kByDeliveries,
     .tested_by = "events that are acknowledged"},
    {.name = "monotone",
     .meaning = "The epoch of a node never goes back, and neither does its commit number while it runs.",
     .tested_by = "a leader"},
    {.name = "bully",
     .meaning = "When there has been no disturbance for a while, the leader is the highest running node of the side "
                "that has a quorum. Any leader will do while that node catches up, or while a link is lossy or a link "
                "or disk is slow.",
     .judged = judged::kWhenSettled,
     .tested_by = "a settled period; `run` says what that takes"},
    {.name = "liveness",
     .meaning = "When there has been no disturbance for a while, a connected majority is never without a leader for "
                "longer than one election (`expect.settle` beside a slow or lossy link or disk), and delivers every "
                "event that was submitted to it. A minority with bad links is left out.",
     .judged = judged::kWhenSettled,
     .tested_by = "a settled period; `run` says what that takes"},
    {.name = "progress",
     .meaning =
         "While a quorum of voters is well (running, connected, with disks and links that are fast enough), "
         "the events that its members accept are acknowledged within a second, not counting exempt time. A client "
         "that can reach such a member finds it.",
     .tested_by = "events that are acknowledged"},
    {.name = "stability",
     .meaning = "While a quorum of voters is well, at most two terms begin within 16 election timeouts. Terms do not "
                "count for a while after a load starts or stops, or a disturbance of the leader, a higher node or the "
                "quorum.",
     .judged = judged::kWhenSettled,
     .tested_by = "a settled period; `run` says what that takes"},
    {.name = "no_double_dispatch",
     .meaning = "An ambulance serves one crash at a time, in the view of every node.",
     .need = kNeedsDispatch,
     .tested_by = "car crashes that are dispatched: let `dispatch` run for longer"},
    {.name = "beds",
     .meaning = "A hospital never promises more beds than it has.",
     .need = kNeedsDispatch,
     .tested_by = "car crashes that are dispatched: let `dispatch` run for longer"},
    {.name = "workflow_order",
     .meaning = "A crash is reported, gets an ambulance, then a hospital, and goes on step by step until it is "
                "completed once. Each step depends on the one before it.",
     .need = kNeedsDispatch,
     .tested_by = "car crashes that are dispatched: let `dispatch` run for longer"},
    {.name = "no_conflicting_green",
     .meaning = "Two crossing approaches of an intersection are never green at the same time.",
     .need = kNeedsLights,
     .tested_by = "`lights` that run without faults for longer"},
    {.name = "yellow_time",
     .meaning = "A light is yellow for its full time after green, and then all lights are red for theirs.",
     .need = kNeedsLights,
     .tested_by = "`lights` that run without faults for longer"},
    {.name = "no_starvation",
     .meaning = "When there has been no disturbance for a while, every approach whose node can reach a quorum turns "
                "green within two cycles.",
     .need = kNeedsLights,
     .tested_by = "`lights` that run without faults for longer"},
    {.name = "linearizable",
     .meaning = "The key-value store gives the results of a single store that applies one operation after another. A "
                "read sees every write that was acknowledged before the read was submitted, at any node.",
     .need = kNeedsKeyValue,
     .tested_by = "operations of the key-value store that are answered"},
    {.name = "honesty",
     .meaning = "Only messages of a liar are refused as lies: correct nodes never contradict each other. Judged even "
                "if it is not listed.",
     .judged = judged::kUnasked,
     .need = kNeedsLiar},
    {.name = "membership",
     .meaning = "A member loses its vote only on a request, which is good for one vote; one for a removal expires. It "
                "stops only when its vote is gone and its events are decided. In a settled majority, a join, leave "
                "or removal completes within `election_timeout`, `hold_timeout` and 16 syncs.",
     .need = kNeedsChanges,
     .tested_by = "a join, leave or removal that the group carries out"},
});
constexpr std::size_t kInvariants = kInvariantRules.size();

constexpr std::string_view name_of(Invariant invariant) {
  return kInvariantRules[static_cast<std::size_t>(invariant)].name;
}

}  // namespace sim
