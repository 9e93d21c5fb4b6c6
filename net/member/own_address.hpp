// The address at which others reach this node: the one that it listens at, or that of --advertise.
#pragma once

#include <algorithm>

#include "net/member/node_log.hpp"
#include "net/member/node_options.hpp"

namespace tools {

class OwnAddress {
 public:
  // REQUIRES: the log outlives this.
  OwnAddress(const NodeOptions& options, ThrottledLog& log)
      : name_{{options.advertise.value_or(net::HostPort{options.host, options.tcp_port})},
              options.host.find(':') == std::string::npos ? net::Family::v4 : net::Family::v6},
        udp_port_{options.udp_port == options.tcp_port ? std::uint16_t{0} : options.udp_port},
        log_{log} {}

  // Sets host and ports to what the name means now, once it is known. True: they have changed.
  bool update(net::Address& address) {
    const auto found = name_.endpoints();
    for (const std::string& name : name_.unknown())
      log_("--advertise: no host of the name " + name + " is known; it is looked up again");
    const auto is_present = [&](const auto& at) { return at.address().to_string() == address.host; };
    if (found.empty() || std::ranges::any_of(found, is_present)) return false;
    address.host = found.front().address().to_string();
    address.tcp_port = found.front().port();
    address.udp_port = udp_port_ == 0 ? address.tcp_port : udp_port_;
    return true;
  }

 private:
  net::HostNames name_;
  std::uint16_t udp_port_;  // 0: as the TCP port
  ThrottledLog& log_;
};

}  // namespace tools
