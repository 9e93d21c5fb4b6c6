// The metrics of a node for Prometheus.
#pragma once

#include <cstdint>
#include <string>

#include <map>
#include "core/trace/record.hpp"
#include "net/discovery/membership.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

// Counts records of some kinds since the start of the program.
struct RecordCounts {
  std::uint64_t suspicions = 0, terms_led = 0, leaders_followed = 0, acknowledged = 0, rejected = 0;
  std::map<core::Member, std::uint64_t> lies;  // by their sender
  bool has_replayed = false;                   // the events from before this start (replay_watch.hpp)
  void on(const core::Record& fact);
};

// In the text format of Prometheus. `runtime` and `membership`: null while the node is no member.
std::string metrics_of(const net::Json& status, const NodeRuntime* runtime, const net::Membership* membership,
                       const RecordCounts& counts, core::Duration uptime);

}  // namespace tools
