// The tables of the format: links and their ends.
#pragma once

#include "sim/scenario/format.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim::format {

// Of a LinkModel, or of a LinkPatch, in which each may be missing.
inline constexpr auto link_keys = [](auto&& link, auto&& key) {
  key("latency", link.latency, Delay{}, {"How long a message travels.", "5ms, {lognormal: [10ms, 200ms]}"});
  key("loss", link.loss_ppm, kShare, {"The share of messages that are lost.", "0.5%, 200ppm"});
  key("duplicate", link.duplicate_ppm, kShare, {"The share of messages that arrive twice.", "1%"});
  key("reorder", link.reorder_ppm, kShare,
      {"The share of messages that may overtake others; the rest is first in, first out.", "10%"});
  key("bandwidth", link.bits_per_second, kBandwidth,
      {"Bits per second in each direction; what exceeds it waits in a queue.", "64kbit"});
};

inline constexpr std::array kTransportModels{Word{"messages", TransportModel::messages},
                                             Word{"tcp", TransportModel::tcp}};

inline constexpr auto network_keys = [](auto&& scenario, auto&& key) {
  key("transport", scenario.transport, kTransportModels,
      About{"How built-in nodes talk. messages: each message is lost or delayed by itself; tcp: as live members do, so "
            "links act on packets, and a lost one delays all messages behind it."}
          .sparse());
};

inline constexpr std::array kDiskModels{Word{"posix", DiskModel::posix}, Word{"ext4", DiskModel::ext4}};

inline constexpr auto disk_keys = [](auto&& scenario, auto&& key) {
  key("latency", scenario.disk_latency, Delay{},
      {.text = "How long a sync takes; messages that depend on it wait for it.", .examples = "2ms"});
  key("model", scenario.disk_model, kDiskModels,
      About{"What the files of programs and servers keep in a loss of power. posix: only what was synced; ext4: what "
            "both "
            "ext4 and XFS keep, so the fsync of a new file also saves its name."}
          .sparse());
};

inline constexpr auto ends_keys = [](auto&& link, auto&& key) {
  key("from", link.from, Nodes{}, {.text = "The senders.", .examples = "n1, [n1, n2], all", .needed = true});
  key("to", link.to, Nodes{}, {.text = "The receivers.", .examples = "n2, [n2, n3], all", .needed = true});
  key("both", link.both, Truth{}, {"Also the other direction.", "true"});
};

// Of a LinkOverride or a LinkFault.
inline constexpr auto changed_link_keys = [](auto&& link, auto&& key) {
  ends_keys(link, key);
  key("type", link.patch.types, Texts{},
      About{"Only messages of these types are changed, and others overtake them. Of programs: the `type` in the body.",
            "HEARTBEAT, [ORDER, ACK]", "all"}
          .sparse());
  link_keys(link.patch, key);
  key("round_trip", link.round_trip, Delay{},
      {"In place of `latency` and `both`: each direction takes half of it.", "70ms, 90ms..110ms"});
};

}  // namespace sim::format
