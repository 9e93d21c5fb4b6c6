// What a gateway needs from its node.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/apps/city/dispatch.hpp"
#include "core/event/submission.hpp"

namespace net {

// A member that serves clients.
struct Server {
  core::Member member = core::kNobody;
  std::string id, host;  // the id as text
  std::uint16_t tcp_port = 0;
};

class GatewayNode {
 public:
  // The state of dispatch after the events that the node has delivered; null: the group has no dispatch.
  [[nodiscard]] virtual const core::Dispatch* dispatch() const = 0;
  [[nodiscard]] virtual core::Member self() const = 0;
  // Returns a null id if the node accepts no events now.
  virtual core::EventId submit(const core::Submission& event) = 0;
  // The group has decided this event, which was submitted here, and dispatch() shows its effect.
  [[nodiscard]] virtual bool decided(core::EventId own) const = 0;
  // That decision was a rejection. Its `reject` record may still be waiting for the disk.
  [[nodiscard]] virtual bool rejected(core::EventId own) const = 0;
  // An ambulance or hospital that was disconnected for so long is given up.
  [[nodiscard]] virtual core::Duration give_back() const = 0;
  // This member first, then those that it hears.
  [[nodiscard]] virtual std::vector<Server> servers() const = 0;
  [[nodiscard]] virtual core::Member leader() const = 0;

 protected:
  ~GatewayNode() = default;
};

}  // namespace net
