#include "tools/remote/find_nodes.hpp"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <list>

#include "net/discovery/endpoints.hpp"
#include "net/member/key_file.hpp"
#include "net/wire/json_value.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {
namespace {

using Endpoints = std::vector<boost::asio::ip::tcp::endpoint>;

// Listens for one interval of announcements and half a second, and for another interval if no node was found.
Endpoints listen_for(const ContactOptions& contact) {
  namespace ip = boost::asio::ip;
  Endpoints found;
  boost::asio::io_context io;
  const auto credentials = credentials_of(contact);
  std::optional<net::DatagramSeal> seal;
  if (credentials != nullptr) seal.emplace(credentials->keys, credentials->self);
  const auto on_datagram = [&](std::string_view bytes, const ip::udp::endpoint&) {
    const auto read = net::decode_announcement(seal ? seal->open(bytes).content : bytes);
    const auto* announcement = std::get_if<net::Announcement>(&read);
    if (announcement == nullptr || announcement->group != contact.group) return;
    if (std::find(found.begin(), found.end(), net::tcp_endpoint(announcement->node.address)) == found.end())
      found.push_back(net::tcp_endpoint(announcement->node.address));
  };
  const auto host = ip::make_address_v4(contact.host);
  const net::DiscoveryOptions& ways = contact.discovery;
  std::list<net::DatagramChannel> channels;
  try {
    if (ways.multicast)
      channels.emplace_back(io, host, ip::udp::endpoint(ways.multicast_group, ways.multicast_port), on_datagram);
    if (ways.beacon)
      channels.emplace_back(io, host, ip::udp::endpoint(net::broadcast_of(host), ways.beacon_port), on_datagram);
  } catch (const boost::system::system_error& error) {
    throw BadInput("bellwether: discovery: " + error.code().message() + "; give HOST:PORT of a node instead");
  }
  const auto interval = std::chrono::nanoseconds(ways.interval.ns);
  io.run_for(interval + std::chrono::milliseconds(500));
  if (found.empty()) io.run_for(interval);
  return found;
}

}  // namespace

std::unique_ptr<net::Credentials> credentials_of(const ContactOptions& contact) {
  const std::filesystem::path file = key_file_of(contact.key, contact.host);
  if (file.empty()) return nullptr;
  return std::make_unique<net::Credentials>(read_keys(file, contact.group), net::Sender{});
}

Endpoints find_nodes(const ContactOptions& contact) {
  Endpoints named = contact.discovery.seeds;
  named.insert(named.end(), contact.nodes.begin(), contact.nodes.end());
  return named.empty() ? listen_for(contact) : named;
}

std::unique_ptr<net::Credentials> named_key_of(const ContactOptions& contact) {
  return contact.key.file.empty() ? nullptr : credentials_of(contact);
}

void add_peers_in(const net::Json& status, Endpoints& nodes) {
  for (const net::Json& peer : status.value("peers", net::Json::array())) {
    boost::system::error_code error;
    const auto host = boost::asio::ip::make_address(net::text_or_empty(peer, "host"), error);
    const net::Json port = peer.is_object() ? peer.value("tcp_port", net::Json()) : net::Json();
    if (error || !port.is_number_unsigned() || port.get<std::uint64_t>() > UINT16_MAX) continue;
    const Endpoints::value_type address(host, port.get<std::uint16_t>());
    if (std::ranges::find(nodes, address) == nodes.end()) nodes.push_back(address);
  }
}

std::string none_found(const ContactOptions& contact) {
  return "no node of group " + contact.group + " was found; is one running, with the same --discovery?\n";
}

}  // namespace tools
