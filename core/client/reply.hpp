// What a member tells its clients, as far as they act on it.
#pragma once

#include <cstdint>

#include "core/base/ids.hpp"

namespace core {

// Why a node may never answer the requests that it has.
enum class Trouble : std::uint8_t { none, no_leader, stalled, mute };

struct NodeReport {
  Trouble trouble = Trouble::none;
  bool serves = true;  // a new request would not have to wait
  Seq delivered = 0;
  bool hears_quorum = true;
};

enum class Reply : std::uint8_t {
  decided,     // ordered, or rejected for good
  uncertain,   // rejected, since the group cannot tell whether it has ordered another copy
  repeated,    // its number was used before, and the group no longer knows with what outcome
  refused,     // not accepted
  overloaded,  // likewise, by a node that works
  ask_another  // a copy is ordered, but this node lacks that event or its result
};

}  // namespace core
