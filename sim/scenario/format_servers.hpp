// The tables of the format: servers and their output.
#pragma once

#include "sim/scenario/format.hpp"
#include "sim/scenario/servers.hpp"

namespace sim::format {

inline constexpr std::array kLocalhosts{Word{"own", false}, Word{"shared", true}};

void server_keys(auto&& servers, auto&& key) {
  key("localhost", servers.shared_localhost, kLocalhosts,
      {"With `shared`, 127.0.0.1 leads to the node that has the port: for servers that expect each other on one "
       "machine."});
  key("removal", servers.removal, Text{},
      {"The command that the fault `remove` runs, at another node. Its placeholders describe the node to remove.",
       "./remove-member.sh"});
  key("here", servers.here, Text{},
      {"The directory that `{here}` means, if it is not the file's own. A saved failure has that of its scenario.",
       ".."});
}

// But for `exclusive`.
void observe_keys(auto&& observe, auto&& key) {
  key("leader", observe.leader, Text{},
      {"The node now leads. The pattern may capture `(?<epoch>...)`.", "became leader"});
  key("follower", observe.follower, Text{}, {"The node does not lead any more.", "became follower"});
  key("handover", observe.handover, Span{Duration{}}, {"How long two leaders without epochs may overlap."});
  key("deliver", observe.deliver, Text{},
      {"The node delivers an event. The pattern captures its unique `(?<event>...)`, or a `(?<text>...)` that may "
       "recur, and may capture `(?<seq>...)`.",
       "delivered"});
}

void exclusive_keys(auto&& state, auto&& key) {
  key("from", state.from, Text{}, {.text = "The node enters the state.", .examples = "to GREEN", .needed = true});
  key("until", state.until, Text{},
      {.text = "The node leaves it, as it does in a crash.", .examples = "to RED", .needed = true});
}

}  // namespace sim::format
