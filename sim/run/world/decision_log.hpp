// Log of everything that one run decided at random or by circumstance. With it the run can be repeated without them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "sim/hardware/network/network.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

struct DecisionLog {
  // A fault was injected. The `fault` records of the run are in the same order.
  struct Injection {
    std::uint32_t fault = 0;  // index in the scenario
    core::Instant at;
    std::vector<Action> named;  // ResolvedFault::named
  };
  // A message was sent on a link, open or closed. Without a type: the notice that the sender's process has died.
  struct Transmission {
    core::Link link;
    std::optional<core::MessageType> type;
    std::size_t bytes = 0;  // size on the wire
    core::Instant sent;
    Fate fate;
  };

  std::vector<Injection> injections;
  std::vector<std::size_t> heals;                // for each `heal` record, the index of the injection that it ended
  std::vector<PlannedEvent> events;              // all submissions, in order, without names of their own
  std::map<std::size_t, std::uint32_t> planned;  // by index in Scenario::events: its place in `events`
  std::vector<MembershipChange> membership;      // with their targets named
  std::vector<Transmission> transmissions;
};

}  // namespace sim
