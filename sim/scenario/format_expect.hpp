// The tables of the format: `expect` and `messages`.
#pragma once

#include "sim/scenario/format.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim::format {

inline constexpr std::array kAll{Word{"all", true}};

// But for invariants, leaders, `at_least`, `at_most` and `order`.
void expect_keys(auto&& expect, auto&& key) {
  key("settle", expect.settle, Span{},
      {"The group counts as settled so long after the last disturbance.", "15s", "3 x election_timeout"});
  key("leader_within", expect.leader_within, Span{},
      {"The longest time that a connected majority may be without a leader.", "8s"});
  key("acked_within", expect.acked_within, Span{},
      {"The longest time from `submit` to `ack` or `reject` of an event, while its node belongs to a quorum that is "
       "well (see the invariant `progress`).",
       "2s"});
  key("available_within", expect.available_within, Span{},
      {"For programs and servers: the longest time in which a node of a connected majority may serve none of its "
       "requests. A crash or start of a node begins this time anew; the begin and the end of another fault each take "
       "ten times its length off it.",
       "10s"});
  key("delivered", expect.delivered_all, kAll,
      {"Every event that is accepted early enough is delivered or rejected at every live node."});
  key("completed", expect.completed_all, kAll,
      {"Every car crash that was acknowledged at least `settle` before the end is completed."});
}

}  // namespace sim::format
