#include "net/city/client/finder.hpp"

#include <utility>

#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

constexpr core::Duration kTimeout = core::Duration::s(7);

std::optional<Finder::Endpoint> endpoint_in(const Json& object, const char* port_key) {
  if (!object.is_object()) return std::nullopt;
  const Json host = object.value("host", Json{}), port = object.value(port_key, Json{});
  if (!host.is_string() || !port.is_number_unsigned() || port.get<std::uint64_t>() > 65'535) return std::nullopt;
  boost::system::error_code error;
  const auto address = asio::ip::make_address(host.get<std::string>(), error);
  if (error) return std::nullopt;
  return Finder::Endpoint{address, port.get<std::uint16_t>()};
}

}  // namespace

void Finder::listen(asio::io_context& io, const asio::ip::address_v4& host, std::uint16_t port) {
  beacons_.emplace(io, host, asio::ip::udp::endpoint{broadcast_of(host), port},
                   [this](std::string_view bytes, const asio::ip::udp::endpoint&) { on_beacon(bytes); });
}

void Finder::on_beacon(std::string_view beacon) {
  const Json message = parse_received(beacon);
  if (!message.is_object() || message.value("type", Json{}) != "server_beacon") return;
  const Json id = message.value("server_id", Json{});
  const auto at = endpoint_in(message, "tcp_port");
  if (!id.is_string() || !at) return;
  const std::string group = text_or_empty(message, "group");  // the original servers name none
  if (first_group_.empty()) first_group_ = group;
  if (group_.empty() ? !group.empty() && group != first_group_ : group != group_) return;
  servers_[id.get<std::string>()] = {*at, machine_time()};
  if (const auto leader = endpoint_in(message.value("leader_info", Json{}), "port")) leader_ = leader;
}

std::size_t Finder::servers() const {
  return known_.size() + servers_.size();
}

std::optional<Finder::Endpoint> Finder::next_server() {
  if (const auto leader = std::exchange(leader_, std::nullopt)) return leader;
  std::erase_if(servers_, [](const auto& server) { return server.second.last_heard + kTimeout < machine_time(); });
  std::vector<Endpoint> all = known_.endpoints();
  for (const auto& [id, server] : servers_) all.push_back(server.at);
  if (all.empty()) return std::nullopt;
  return all[turn_++ % all.size()];
}

}  // namespace net
