// Gives a numbered event its `since` (core/event/event.hpp) if its client has named none.
#pragma once

#include <map>
#include <memory>

#include "net/api/event_request.hpp"
#include "net/port/line_handler.hpp"

namespace net {

class NodeApi;

class EventDating {
 public:
  // REQUIRES: the node outlives this.
  explicit EventDating(const NodeApi& node) : node_{node} {}

  void on_status(const std::shared_ptr<ClientConnection>& connection) { position_of(connection); }
  // When a request arrives.
  void doubt_if_long_idle(EventRequest& request, const std::shared_ptr<ClientConnection>& connection);
  // Before it is submitted. False: it is too early to tell, and the request has to wait.
  bool resolve_doubt(EventRequest& request, const std::shared_ptr<ClientConnection>& connection);
  void set_since(core::Submission& event) const;

 private:
  core::Seq& position_of(const std::shared_ptr<ClientConnection>& connection);

  const NodeApi& node_;
  // The node's position at the first STATUS of each connection, or at its last numbered event without `since`.
  std::map<std::weak_ptr<ClientConnection>, core::Seq, std::owner_less<>> positions_;
};

}  // namespace net
