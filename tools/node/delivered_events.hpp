// The events that a node has delivered, for consumers: the newest are in its log, older ones in its history.
#pragma once

#include "core/node/node.hpp"
#include "net/store/event_history.hpp"
#include "net/wire/json_type.hpp"

namespace tools {

class DeliveredEvents {
 public:
  // `is_new`: this is the member's first start, so a history is that of another group. REQUIRES: the node has not
  // started yet; it and the config outlive this.
  DeliveredEvents(const core::Node& node, const core::Config& config, net::EventHistory history, bool is_new);

  void on(const core::Record& record);
  // The answer to TAIL (net/api/client_api.hpp).
  [[nodiscard]] net::Json from(core::Seq seq) const;

 private:
  const core::Node& node_;
  const core::Config& config_;
  net::EventHistory history_;
  core::Seq recorded_;  // the last delivery whose record has come; the node is ahead while its disk syncs
};

}  // namespace tools
