// setsockopt() and getsockopt().
#include <netinet/in.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <cerrno>

#include "sim/kernel/sockets/socket_call.hpp"
#include "sim/kernel/system/socket_table.hpp"

namespace tools::program {
namespace {

using core::Duration;
using sim::sockets::Options;

struct OptionValues {
  int least = INT32_MIN, most = INT32_MAX;
  bool can_reset = false;  // by -1
  bool is_flag = false;    // it is read as 0 or 1
};
constexpr OptionValues kFlag{.is_flag = true}, kHeaderByte{0, UINT8_MAX, true};

struct KnownOption {
  int level, name;
  OptionValues values{};
  int standard = 0;
  void (*apply)(Options&, int value) = nullptr;  // null: it is only kept, as it changes nothing that is simulated
  std::size_t size = sizeof(int);
};

template <bool Options::*Flag>
void set_flag(Options& options, int value) {
  options.*Flag = value != 0;
}

template <int Options::*Number>
void set_number(Options& options, int value) {
  options.*Number = value;
}

template <Duration Options::*Time, int Milliseconds>
void set_time(Options& options, int value) {
  options.*Time = Duration::ms(Milliseconds) * value;
}

template <std::size_t Options::*Size>
void set_buffer(Options& options, int value) {
  options.*Size = std::clamp(static_cast<std::size_t>(value) * 2, Options::kLeastBuffer, Options::kMostBuffer);
}

const KnownOption* known_option(int level, int name) {
  static const std::vector<KnownOption> kKnown{
      {SOL_SOCKET, SO_REUSEADDR, kFlag, 0, set_flag<&Options::reuse_address>},
      {SOL_SOCKET, SO_REUSEPORT, kFlag, 0, set_flag<&Options::reuse_port>},
      {SOL_SOCKET, SO_KEEPALIVE, kFlag, 0, set_flag<&Options::keepalive>},
      {SOL_SOCKET, SO_BROADCAST, kFlag, 0, set_flag<&Options::broadcast>},
      {SOL_SOCKET, SO_SNDBUF, {}, 0, set_buffer<&Options::send_buffer>},
      {SOL_SOCKET, SO_RCVBUF, {}, 0, set_buffer<&Options::receive_buffer>},
      {SOL_SOCKET, SO_LINGER, kFlag, 0, nullptr, sizeof(linger)},
      {SOL_SOCKET, SO_RCVTIMEO, {}, 0, nullptr, sizeof(timeval)},
      {SOL_SOCKET, SO_SNDTIMEO, {}, 0, nullptr, sizeof(timeval)},
      {SOL_SOCKET, SO_SNDBUFFORCE, {}, 0, set_buffer<&Options::send_buffer>},
      {SOL_SOCKET, SO_RCVBUFFORCE, {}, 0, set_buffer<&Options::receive_buffer>},
      {SOL_SOCKET, SO_TIMESTAMP, kFlag},
      {SOL_SOCKET, SO_TIMESTAMPNS, kFlag},
      {SOL_SOCKET, SO_PRIORITY},
      {SOL_SOCKET, SO_OOBINLINE, kFlag},
      {SOL_SOCKET, SO_INCOMING_NAPI_ID},
      {IPPROTO_TCP, TCP_KEEPIDLE, {1, INT16_MAX}, 7200, set_time<&Options::keep_idle, 1000>},
      {IPPROTO_TCP, TCP_KEEPINTVL, {1, INT16_MAX}, 75, set_time<&Options::keep_interval, 1000>},
      {IPPROTO_TCP, TCP_KEEPCNT, {1, INT8_MAX}, 9, set_number<&Options::keep_count>},
      {IPPROTO_TCP, TCP_SYNCNT, {1, INT8_MAX}, 6, set_number<&Options::syn_retries>},
      {IPPROTO_TCP, TCP_USER_TIMEOUT, {0}, 0, set_time<&Options::user_timeout, 1>},
      {IPPROTO_TCP, TCP_NODELAY, kFlag},
      {IPPROTO_TCP, TCP_CORK, kFlag},
      {IPPROTO_TCP, TCP_QUICKACK, kFlag, 1},
      {IPPROTO_TCP, TCP_MAXSEG, {}, 1448},
      {IPPROTO_TCP, TCP_DEFER_ACCEPT},
      {IPPROTO_TCP, TCP_FASTOPEN},
      {IPPROTO_TCP, TCP_NOTSENT_LOWAT},
      {IPPROTO_IP, IP_MULTICAST_LOOP, kFlag, 1, set_flag<&Options::multicast_loop>},
      {IPPROTO_IP, IP_MULTICAST_ALL, {0, 1}, 1, set_flag<&Options::multicast_all>},
      {IPPROTO_IP, IP_MULTICAST_TTL, kHeaderByte, 1, set_number<&Options::multicast_ttl>},
      {IPPROTO_IP, IP_MULTICAST_IF},
      {IPPROTO_IP, IP_PKTINFO, kFlag},
      {IPPROTO_IP, IP_TOS},
      {IPPROTO_IP, IP_RECVTOS, kFlag},
      {IPPROTO_IP, IP_RECVTTL, kFlag},
      {IPPROTO_IP, IP_TTL, {1, UINT8_MAX, true}, 64},
      {IPPROTO_IP, IP_MTU_DISCOVER, {0, IP_PMTUDISC_OMIT}, 1},
      {IPPROTO_IP, IP_RECVERR, kFlag},
      {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, kFlag},
      {IPPROTO_IPV6, IPV6_V6ONLY, kFlag, 0, set_flag<&Options::v6_only>},
      {IPPROTO_IPV6, IPV6_RECVPKTINFO, kFlag},
      {IPPROTO_IPV6, IPV6_TCLASS, kHeaderByte},
      {IPPROTO_IPV6, IPV6_RECVTCLASS, kFlag},
      {IPPROTO_IPV6, IPV6_RECVHOPLIMIT, kFlag},
      {IPPROTO_IPV6, IPV6_UNICAST_HOPS, kHeaderByte, 64},
      {IPPROTO_IPV6, IPV6_MULTICAST_HOPS, kHeaderByte, 1}};
  const auto found =
      std::ranges::find_if(kKnown, [&](const KnownOption& one) { return one.level == level && one.name == name; });
  return found == kKnown.end() ? nullptr : &*found;
}

bool has_level(const SocketCall& on, int level) {
  return (level != IPPROTO_TCP || on.is_stream()) && (level != IPPROTO_IPV6 || on.socket.v6);
}

// Of the common ones that are not simulated: " (SO_MARK)".
std::string name_of_option(int level, int name) {
  static const std::map<std::pair<int, int>, std::string> kNames{
      {{SOL_SOCKET, SO_BINDTODEVICE}, "SO_BINDTODEVICE"},
      {{SOL_SOCKET, SO_MARK}, "SO_MARK"},
      {{SOL_SOCKET, SO_RCVLOWAT}, "SO_RCVLOWAT"},
      {{SOL_SOCKET, SO_PEERCRED}, "SO_PEERCRED"},
      {{SOL_SOCKET, SO_ATTACH_FILTER}, "SO_ATTACH_FILTER"},
      {{SOL_SOCKET, SO_TIMESTAMPING}, "SO_TIMESTAMPING"},
      {{SOL_SOCKET, SO_ZEROCOPY}, "SO_ZEROCOPY"},
      {{IPPROTO_IP, IP_FREEBIND}, "IP_FREEBIND"},
      {{IPPROTO_IP, IP_OPTIONS}, "IP_OPTIONS"},
      {{IPPROTO_IP, IP_MTU}, "IP_MTU"},
      {{IPPROTO_IP, IP_TRANSPARENT}, "IP_TRANSPARENT"},
      {{IPPROTO_TCP, TCP_CONGESTION}, "TCP_CONGESTION"},
      {{IPPROTO_TCP, TCP_MD5SIG}, "TCP_MD5SIG"},
      {{IPPROTO_TCP, TCP_ULP}, "TCP_ULP"},
      {{IPPROTO_TCP, TCP_INQ}, "TCP_INQ"},
      {{IPPROTO_IPV6, IPV6_JOIN_GROUP}, "IPV6_JOIN_GROUP"},
      {{IPPROTO_IPV6, IPV6_RECVERR}, "IPV6_RECVERR"},
      {{IPPROTO_IPV6, IPV6_MTU_DISCOVER}, "IPV6_MTU_DISCOVER"}};
  return kNames.contains({level, name}) ? " (" + kNames.at({level, name}) + ")" : "";
}

void warn_of_option(const SocketCall& on, const std::string& result) {
  static const std::map<int, std::string> kLevels{{SOL_SOCKET, "SOL_SOCKET"},
                                                  {IPPROTO_IP, "IPPROTO_IP"},
                                                  {IPPROTO_TCP, "IPPROTO_TCP"},
                                                  {IPPROTO_UDP, "IPPROTO_UDP"},
                                                  {IPPROTO_IPV6, "IPPROTO_IPV6"}};
  const int level = on.call.number(1);
  if (!on.bell.netlink)
    on.call.warn("uses socket option " + std::to_string(on.call.number(2)) + " of level " +
                 (kLevels.contains(level) ? kLevels.at(level) : std::to_string(level)) +
                 name_of_option(level, on.call.number(2)) + ", which is not simulated and " + result +
                 "; most servers do without");
}

Answer change_groups(Options& options, in_addr address, bool joins) {
  const sim::sockets::Ip group = ntohl(address.s_addr);
  if (!joins) return {options.groups.erase(group) == 1 ? 0 : -EADDRNOTAVAIL};
  if (!sim::sockets::is_multicast(group)) return {-EINVAL};
  options.groups.insert(group);  // some join once for each interface
  return {};
}

// Those that tell the state of the socket.
std::optional<int> computed_option(const SocketCall& on, int name) {
  switch (name) {
    case SO_ERROR:
      return std::exchange(on.socket.error, 0);
    case SO_TYPE:
      return on.is_stream() ? SOCK_STREAM : SOCK_DGRAM;
    case SO_DOMAIN:
      return on.socket.v6 ? AF_INET6 : AF_INET;
    case SO_PROTOCOL:
      return on.is_stream() ? IPPROTO_TCP : IPPROTO_UDP;
    case SO_ACCEPTCONN:
      return on.socket.listens() ? 1 : 0;
    case SO_SNDBUF:
      return static_cast<int>(on.socket.options.send_buffer);
    case SO_RCVBUF:
      return static_cast<int>(on.socket.options.receive_buffer);
    default:
      return std::nullopt;
  }
}

bool is_timeout(int level, int name) {
  return level == SOL_SOCKET && (name == SO_RCVTIMEO || name == SO_SNDTIMEO);
}

bool is_read_only(int level, int name) {
  return level == SOL_SOCKET &&
         std::ranges::count(std::array{SO_ERROR, SO_TYPE, SO_DOMAIN, SO_PROTOCOL, SO_ACCEPTCONN}, name) > 0;
}

// What Linux makes of the first int of a value. None: it refuses that.
std::optional<int> accepted_number(const SocketCall& on, const KnownOption& known, int number) {
  const auto is = [&](int level, int name) { return known.level == level && known.name == name; };
  if (is(IPPROTO_IPV6, IPV6_V6ONLY) && on.socket.local.port != 0) return std::nullopt;
  if (is(IPPROTO_IP, IP_MULTICAST_TTL) && on.is_stream()) return std::nullopt;
  if (known.values.can_reset && number == -1) return known.standard;
  if (number < known.values.least || number > known.values.most) return std::nullopt;
  if (is(IPPROTO_IP, IP_TOS) || is(IPPROTO_IPV6, IPV6_TCLASS))
    return number & (on.is_stream() ? 0xfc : 0xff);  // TCP owns the ECN bits
  return known.values.is_flag && number != 0 ? 1 : number;
}

}  // namespace

Outcome set_option(const SocketCall& on) {
  const int level = on.call.number(1), name = on.call.number(2);
  Options& options = on.socket.options;
  std::string value(static_cast<std::size_t>(std::clamp(on.call.number(4), 0, 256)), '\0');
  if (!read_memory(on.thread, on.call.argument(3), value.data(), value.size())) return Answer{-EFAULT};
  if (level == SOL_SOCKET && name != SO_BINDTODEVICE && value.size() < sizeof(int)) return Answer{-EINVAL};
  if (!has_level(on, level) || is_read_only(level, name)) return Answer{-ENOPROTOOPT};
  if (level == IPPROTO_IP && (name == IP_ADD_MEMBERSHIP || name == IP_DROP_MEMBERSHIP))
    return change_groups(options, value_in<in_addr>(value), name == IP_ADD_MEMBERSHIP);
  if (level == IPPROTO_IP && (name == MCAST_JOIN_GROUP || name == MCAST_LEAVE_GROUP))
    return change_groups(options, value_in<sockaddr_in>(bytes_of(value_in<group_req>(value).gr_group)).sin_addr,
                         name == MCAST_JOIN_GROUP);

  const KnownOption* const known = known_option(level, name);
  if (known == nullptr) return warn_of_option(on, "has no effect"), Answer{};
  const std::optional<int> number = accepted_number(on, *known, value_in<int>(value));
  if (!number || (value.size() < known->size && level != IPPROTO_IP)) return Answer{-EINVAL};
  if (is_timeout(level, name) && static_cast<std::uint64_t>(value_in<timeval>(value).tv_usec) >= 1'000'000)
    return Answer{-EDOM};
  value.replace(0, sizeof(int), bytes_of(*number));
  if (known->apply != nullptr) known->apply(options, *number);
  if (level == SOL_SOCKET && name == SO_LINGER)
    options.resets_on_close = *number != 0 && value_in<linger>(value).l_linger == 0;
  options.given[{level, name}] = std::move(value);
  on.stack.on_new_options(on.socket);
  return Answer{};
}

Outcome get_option(const SocketCall& on) {
  const int level = on.call.number(1), name = on.call.number(2);
  if (!has_level(on, level)) return Answer{-EOPNOTSUPP};
  std::string value{on.option(level, name)};
  if (const std::optional<int> computed = level == SOL_SOCKET ? computed_option(on, name) : std::nullopt) {
    value = bytes_of(*computed);
  } else if (level == IPPROTO_TCP && name == TCP_INFO) {
    value = bytes_of(as_listed(on.socket).state);  // all counters are 0
    value.resize(sizeof(tcp_info));
  } else if (is_timeout(level, name)) {
    value = bytes_of(in_whole_ticks(value_in<timeval>(value)));
  } else if (const KnownOption* const known = known_option(level, name)) {
    if (value.empty()) value = bytes_of(known->standard);
    value.resize(known->size);
  } else {
    return warn_of_option(on, "cannot be read"), Answer{-ENOPROTOOPT};
  }
  Buffer{on.call.argument(3), on.call.argument(4)}.fill(on.thread, value, false);
  return Answer{};
}

}  // namespace tools::program
