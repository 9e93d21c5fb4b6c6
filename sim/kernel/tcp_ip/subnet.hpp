// What the computers of a run have in common: their names and addresses, and a name server.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/kernel/tcp_ip/socket.hpp"

namespace sim::sockets {

struct Subnet {
  std::vector<std::string> names;  // by member
  bool shared_localhost = false;
  std::map<std::pair<Protocol, std::uint16_t>, core::Member> last_owner{};  // of each port, with a shared localhost

  [[nodiscard]] std::optional<core::Member> member_at(Ip ip) const;

  struct NameAnswer {
    std::string bytes;    // empty: that was no question
    std::string unknown;  // a name whose address was asked for in vain
  };
  // For a DNS query. Only the nodes have names.
  [[nodiscard]] NameAnswer look_up(const std::string& query) const;
};

std::string text_of(Endpoint endpoint);  // "10.0.0.1:80"

}  // namespace sim::sockets
