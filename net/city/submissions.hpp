// The events that a gateway has submitted and the group has not decided yet, each with the answer for its client.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "net/city/gateway_node.hpp"

namespace net {

class Submissions {
 public:
  using Send = std::function<void(const std::string& client, const std::string& answer)>;

  // REQUIRES: the node outlives this.
  explicit Submissions(GatewayNode& node) : node_{node} {}

  // False: the node accepts no events now. `answer` is sent to the client once the event is decided; "": none. `id`, if
  // given, gets the event's id.
  bool submit(const std::string& client, const core::Submission& event, const std::string& answer,
              core::EventId* id = nullptr);
  // Sends the answers of all events that have been decided. A rejected event without dependencies is submitted again;
  // the steps of an ambulance's call depend on the step before, and are not.
  void settle(const Send& send);

 private:
  struct Pending {
    std::string client;
    std::string answer;
    core::Submission event;
  };

  GatewayNode& node_;
  std::map<core::EventId, Pending> pending_;
};

}  // namespace net
