// Reserves loopback ports for the nodes of a run, for TCP and UDP. A node that restarts gets its old port again.
#pragma once

#include <vector>

#include "net/mesh/sockets.hpp"

namespace tools {

class Ports {
 public:
  // Throws std::system_error if there are not enough free ports.
  explicit Ports(std::size_t count);
  ~Ports();
  Ports(const Ports&) = delete;
  Ports& operator=(const Ports&) = delete;

  [[nodiscard]] const net::Addresses& addresses() const { return addresses_; }

 private:
  net::Addresses addresses_;
  std::vector<int> held_;  // sockets bound to the ports, so that no other program gets them
};

}  // namespace tools
