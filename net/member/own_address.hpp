// The address at which others reach this node: the one that it listens at, or that of --advertise.
#pragma once

#include <algorithm>

#include "core/base/bad_input.hpp"
#include "net/member/node_log.hpp"
#include "net/member/node_options.hpp"

namespace tools {

class OwnAddress {
 public:
  // REQUIRES: both outlive this.
  OwnAddress(const NodeOptions& options, ThrottledLog& log)
      : name_{{options.advertise.value_or(net::HostPort{options.host, options.tcp_port})},
              options.host.find(':') == std::string::npos ? net::Family::v4 : net::Family::v6},
        udp_port_{options.udp_port == options.tcp_port ? std::uint16_t{0} : options.udp_port},
        options_{options},
        log_{log} {}

  // Sets host and ports to what the name means now, once it is known. True: they have changed. Throws BadInput.
  bool update(net::Address& address) {
    const auto found = name_.endpoints();
    for (const std::string& name : name_.unknown())
      log_("--advertise: no host of the name " + name + " is known; it is looked up again");
    const auto is_present = [&](const auto& at) { return at.address().to_string() == address.host; };
    if (found.empty() || std::ranges::any_of(found, is_present)) return false;
    if (found.front().address().to_string() == kDebianSelf && !may_use_debian_self(address.host.empty())) return false;
    address.host = found.front().address().to_string();
    address.tcp_port = found.front().port();
    address.udp_port = udp_port_ == 0 ? address.tcp_port : udp_port_;
    return true;
  }

 private:
  static constexpr std::string_view kDebianSelf = "127.0.1.1";  // what Debian's /etc/hosts gives a machine's own name

  // It does for a group on one machine. False: not yet known.
  bool may_use_debian_self(bool starts) {
    if (!seeds_) seeds_.emplace(options_.discovery.seeds);
    if (!seeds_->settled()) return false;
    const std::string text = (options_.advertise ? "--advertise: " + options_.advertise->host : "--host") +
                             " means 127.0.1.1 here, which no other machine reaches; give this machine's IP address, "
                             "or correct its name in /etc/hosts";
    const bool listens_there = options_.host == kDebianSelf || options_.host == "0.0.0.0" || options_.host == "::";
    const auto is_local = [](const auto& seed) { return seed.address().is_loopback(); };
    const bool works = listens_there && std::ranges::all_of(seeds_->endpoints(), is_local);
    if (!works && starts) throw BadInput("bellwether: " + text);
    log_(text);
    return works;
  }

  net::HostNames name_;
  std::uint16_t udp_port_;  // 0: as the TCP port
  const NodeOptions& options_;
  std::optional<net::HostNames> seeds_;
  ThrottledLog& log_;
};

}  // namespace tools
