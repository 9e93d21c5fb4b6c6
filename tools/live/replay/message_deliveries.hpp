// When each message between the recorded nodes arrived, and how to write that down in a scenario.
#pragma once

#include <cstddef>
#include <map>
#include <utility>
#include <vector>

#include "sim/run/world/decision_log.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/live/replay/recorded_group.hpp"

namespace tools {

// One message, or the news that the connection broke because the sender's process ended.
struct MessageDelivery {
  core::Instant sent;
  core::Instant arrives = core::Instant::never();  // never: it was lost
  core::Instant copy = core::Instant::never();     // when it arrived a second time
  bool to_dead = false;                            // the receiver was not running
};

struct MessageDeliveries {
  // By link and message type, in the order of sending. core::kMessageTypes stands for broken connections.
  std::map<std::pair<core::Link, std::size_t>, std::vector<MessageDelivery>> lanes;
  core::Duration usual;         // the median latency
  std::size_t unexplained = 0;  // broken connections between running nodes; a scenario cannot express them
};

// Messages that arrived after `end` count as lost.
MessageDeliveries message_deliveries_of(const RecordedGroup& group, core::Instant end);

// The nth message of a link and type gets the fate of the nth live one. Right if the simulated nodes send the same
// ones.
std::vector<sim::MessageFate> fates_in_turn(const MessageDeliveries& messages);
// Each message of a simulated run gets the fate of the live message that was sent at about the same time. Messages
// without a counterpart get none, so the latency of the scenario applies.
std::vector<sim::MessageFate> fates_by_time(const MessageDeliveries& messages, const sim::DecisionLog& simulated);

}  // namespace tools
