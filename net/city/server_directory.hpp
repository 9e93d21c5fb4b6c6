// The members that serve clients, and how many clients each has, so that new clients can be sent to the least busy one.
// The numbers come from beacons (server_beacon); without beacons, clients that were sent to a member are counted.
#pragma once

#include <map>
#include <string_view>

#include "net/city/client_line.hpp"
#include "net/city/gateway_node.hpp"

namespace net {

class ServerDirectory {
 public:
  explicit ServerDirectory(const GatewayNode& node) : node_{node} {}

  // A datagram from the beacon port. Anything else than a beacon of a member is ignored.
  void on_beacon(std::string_view datagram);
  // Sets the number of clients of this member.
  void set_own_clients(std::size_t clients) { loads_[node_.self()] = {clients, 0}; }
  // The member with the fewest clients, among this one and those that it hears. The new client is counted there.
  Server assign();

  // {"type":"server_beacon",...}: how original clients find the group. To keep it short, it names only a few units.
  [[nodiscard]] std::string beacon(double wall_clock, const std::string& group = "bellwether") const;
  // The answer of the original registry to {"request_type":"get_registry"} and similar requests.
  [[nodiscard]] std::string registry(std::string_view request, double wall_clock) const;

 private:
  struct Load {
    std::size_t clients = 0, sent = 0;  // clients sent there since its last beacon
  };
  [[nodiscard]] std::size_t load_of(core::Member member) const;
  [[nodiscard]] Json info(const Server& server, double wall_clock) const;
  [[nodiscard]] Json leader_info(double wall_clock) const;
  [[nodiscard]] Json leader_id() const;

  const GatewayNode& node_;
  std::map<core::Member, Load> loads_;
};

}  // namespace net
