// The options of a socket, with the defaults of Linux.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/base/time.hpp"
#include "sim/kernel/tcp_ip/packet.hpp"

namespace sim::sockets {

struct Options {
  static constexpr std::size_t kLeastBuffer = 4608, kMostBuffer = 4 << 20;

  std::size_t send_buffer = 1 << 20, receive_buffer = 256 << 10;
  bool reuse_address = false, reuse_port = false, v6_only = false;

  bool keepalive = false, resets_on_close = false;
  core::Duration keep_idle = core::Duration::s(7200), keep_interval = core::Duration::s(75);
  int keep_count = 9, syn_retries = 6;
  core::Duration user_timeout{};  // 0: none

  bool broadcast = false, multicast_loop = true, multicast_all = true;
  int multicast_ttl = 1;
  std::set<Ip> groups;

  std::map<std::pair<int, int>, std::string> given;  // all that were set, by level and name, for whoever asks
};

}  // namespace sim::sockets
