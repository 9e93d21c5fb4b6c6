// The tables of the format: `expect`.
#pragma once

#include "sim/scenario/format.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/scenario/settle.hpp"

namespace sim::format {

inline constexpr std::array kAll{Word{"all", true}};

inline Expect default_expect(const core::Timing& timing) {
  Expect expect;
  expect.settle = default_settle(timing);
  return expect;
}

inline constexpr auto rule_keys = [](auto&& expect, auto&& key) {
  key("violations", expect.violations, Rules{},
      {"Invariants, or rules of the test, that must be violated, in demonstrations.", "[epoch_leader]"});
  key("tolerated", expect.tolerated, Rules{}, {"Those that may be violated, too.", "[bully]"});
  key("judged", expect.judged, Rules{},
      About{"For programs and servers: rules that must have something to judge; by default, any one. A saved failure "
            "lists its rule here.",
            "[agreement]"}
          .sparse());
};

inline constexpr auto outcome_keys = [](auto&& expect, auto&& key) {
  key("settle", expect.settle, Span{},
      {"The group counts as settled so long after the last disturbance.", "15s", "15s, or longer with slow timers"});
  key("overtime", expect.overtime, Span{},
      About{"For programs and servers: the limit of the overtime. With this key, all else that is judged at the end "
            "may also take so long: final reads, `delivered`, `final_leader`, `at_least`, `never-ready` and "
            "`crash-loop`. Generated runs and saved failures have it.",
            "5m", "5m or `settle`, and only for `no-recovery`"}
          .sparse());
  key("leader_within", expect.leader_within, Span{},
      {"The longest time that a connected majority may be without a leader.", "8s"});
  key("leader_changes", expect.leader_changes, Whole{},
      {"At most so many times a node begins to lead, after the first.", "0, 2"});
  key("two_leaders_at_most", expect.two_leaders_at_most, Span{Duration{}},
      About{"The longest time in which two running nodes may both lead, whatever their epochs. A paused node does not "
            "count.",
            "2s, 0s"}
          .sparse());
  key("suspected_within", expect.suspected_within, Span{},
      {"A node that is silent for so long is suspected by every running node that heard it before. For programs and "
       "servers, the time counts only while it is down, paused or out of reach.",
       "3s"});
  key("false_suspicions", expect.false_suspicions, Whole{},
      {"At most so many times a node suspects a peer that runs, and whose link to it is not cut.", "0"});
  key("acked_within", expect.acked_within, Span{},
      {"The longest wait of a client for an answer, from the first leader on; none may give up. For events without a "
       "client: from `submit` to `ack` or `reject`, while the node belongs to a quorum that is well (see `progress`).",
       "2s"});
  key("available_within", expect.available_within, Span{},
      {"For programs and servers: the longest time in which a node of a connected majority may serve none of its "
       "requests, or none of one type that it does not leave to a leader. A crash or start of a node begins this time "
       "anew; the begin and the end of another fault each take ten times its length off it.",
       "10s"});
  key("delivered", expect.delivered_all, kAll,
      {"Every event that is accepted early enough is delivered or rejected at every live node."});
  key("delivered", expect.delivered, Events{}, {"Or a list of named events, each of which every live node delivers."});
  key("completed", expect.completed_all, kAll,
      {"Every car crash that was acknowledged at least `settle` before the end is completed."});
  key("final_leader", expect.final_leader, Leader{},
      {"The leader that every live connected node names in the end: a node, highest, any or none.", "highest, n3"});
  key("leader_at", expect.leader_at, LeaderTimes{},
      {"The leader that every live connected node names at each of these times: a node, highest, any or none.",
       "{20s: n4, 30s: highest}"});
};

inline constexpr auto trace_keys = [](auto&& expect, auto&& key) {
  key("at_least", expect.at_least, Counts{1},
      {"The run has at least so many records of each of these kinds, or sends so many messages of each of these types. "
       "Of a load with clients, `submit`, `ack` and `reject` count requests and their outcomes, not each copy."});
  key("at_most", expect.at_most, Counts{0}, {"The same, but at most so many."});
  key("sent_at_most", expect.sent_at_most, MessageCounts{},
      {"All nodes together send at most so many messages of each of these types.", "{ELECTION: 10}"});
  key("order", expect.order, Events{},
      {"Events of the workload, by name: each one is delivered before the next at every node that delivers both."});
};

// But for `invariants` and `command`.
inline constexpr auto expect_keys = [](auto&& expect, auto&& key) {
  rule_keys(expect, key);
  outcome_keys(expect, key);
  trace_keys(expect, key);
};

}  // namespace sim::format
