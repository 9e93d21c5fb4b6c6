// Requests to the kernel about the network in which the socket was opened.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/kernel/tracee/descriptor.hpp"

namespace tools::live {

std::string bytes_of(const auto& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

std::string attribute(std::uint16_t type, const std::string& data);

// All functions throw BadInput.
class Netlink {
 public:
  struct Answer {
    std::vector<std::string> messages;  // without their headers
    int error = 0;                      // as errno
  };

  explicit Netlink(int protocol);

  [[nodiscard]] Answer ask(std::uint16_t type, int flags, const std::string& body) const;
  void require(std::uint16_t type, int flags, const std::string& body, const std::string& what) const;

 private:
  program::Descriptor socket_;
};

}  // namespace tools::live
