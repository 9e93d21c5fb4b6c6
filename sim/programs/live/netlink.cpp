#include "sim/programs/live/netlink.hpp"

#include <linux/rtnetlink.h>
#include <sys/socket.h>

#include <array>
#include <cstring>

#include "core/base/bad_input.hpp"
#include "sim/programs/live/host.hpp"

namespace tools::live {

std::string attribute(std::uint16_t type, const std::string& data) {
  std::string bytes = bytes_of(rtattr{static_cast<std::uint16_t>(RTA_LENGTH(data.size())), type}) + data;
  bytes.resize(RTA_ALIGN(bytes.size()));
  return bytes;
}

Netlink::Netlink(int protocol) : socket_{checked(socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, protocol), "netlink")} {}

// A listing ends with NLMSG_DONE, and any other answer with NLMSG_ERROR. Both begin with the negated error.
Netlink::Answer Netlink::ask(std::uint16_t type, int flags, const std::string& body) const {
  constexpr std::size_t kLongestDatagram = 32 << 10;
  nlmsghdr head{};
  head.nlmsg_len = static_cast<std::uint32_t>(sizeof head + body.size());
  head.nlmsg_type = type;
  head.nlmsg_flags = static_cast<std::uint16_t>(NLM_F_REQUEST | NLM_F_ACK | flags);
  const std::string request = bytes_of(head) + body;
  checked(send(socket_.get(), request.data(), request.size(), 0), "netlink");

  std::vector<std::string> messages;
  std::array<char, kLongestDatagram> bytes;
  for (;;) {
    const char* const end = bytes.data() + checked(recv(socket_.get(), bytes.data(), bytes.size(), 0), "netlink");
    for (const char* next = bytes.data(); next < end; next += NLMSG_ALIGN(head.nlmsg_len)) {
      std::memcpy(&head, next, sizeof head);
      if (head.nlmsg_type == NLMSG_DONE || head.nlmsg_type == NLMSG_ERROR) {
        int result = 0;
        std::memcpy(&result, next + sizeof head, sizeof result);
        return {std::move(messages), -result};
      }
      messages.emplace_back(next + sizeof head, next + head.nlmsg_len);
    }
  }
}

void Netlink::require(std::uint16_t type, int flags, const std::string& body, const std::string& what) const {
  const int error = ask(type, flags, body).error;
  if (error != 0) throw BadInput("live: " + what + ": " + std::strerror(error));
}

}  // namespace tools::live
