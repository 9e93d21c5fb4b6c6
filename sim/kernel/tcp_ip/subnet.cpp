#include "sim/kernel/tcp_ip/subnet.hpp"

#include <algorithm>

#include "sim/scenario/servers.hpp"

namespace sim::sockets {

std::optional<core::Member> Subnet::member_at(Ip ip) const {
  const Ip index = ip - address_of(0);
  return index < names.size() ? std::optional{static_cast<core::Member>(index)} : std::nullopt;
}

// RFC 1035, section 4.1.
Subnet::NameAnswer Subnet::look_up(const std::string& query) const {
  using namespace std::string_literals;
  constexpr std::size_t kHeader = 12, kAfterName = 5;
  std::string name;
  std::size_t at = kHeader;
  for (; at < query.size() && query[at] != 0; at += static_cast<unsigned char>(query[at]) + 1U)
    name += (name.empty() ? "" : ".") + query.substr(at + 1, static_cast<unsigned char>(query[at]));
  if (at + kAfterName > query.size()) return {};

  const auto found = std::ranges::find(names, name);
  const bool known = found != names.end(), wants_address = query.substr(at + 1, 2) == "\0\1"s;
  std::string answer = query.substr(0, 2) + (known ? "\x85\x80" : "\x85\x83") + "\0\1\0"s +
                       (known && wants_address ? '\1' : '\0') + "\0\0\0\0"s +
                       query.substr(kHeader, at + kAfterName - kHeader);
  if (!known || !wants_address) return {answer, wants_address ? name : ""};
  answer += "\xC0\x0C\0\1\0\1\0\0\0\x3C\0\4"s;  // that name, an address, for a minute
  const Ip ip = address_of(static_cast<core::Member>(found - names.begin()));
  for (const int shift : {24, 16, 8, 0}) answer += static_cast<char>(ip >> shift);
  return {answer, ""};
}

std::string text_of(Endpoint endpoint) {
  return (endpoint.ip == kLoopback6 ? "[::1]" : address_text(endpoint.ip)) + ":" + std::to_string(endpoint.port);
}

}  // namespace sim::sockets
