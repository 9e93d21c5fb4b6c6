#include "tools/live/remote/find_nodes.hpp"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <iostream>
#include <list>
#include <thread>

#include "net/discovery/endpoints.hpp"
#include "net/member/key_file.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {
namespace {

using Endpoints = std::vector<boost::asio::ip::tcp::endpoint>;

std::vector<net::HostPort> named_in(const ContactOptions& contact) {
  std::vector<net::HostPort> named = contact.discovery.seeds;
  named.insert(named.end(), contact.nodes.begin(), contact.nodes.end());
  return named;
}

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

std::unique_ptr<net::Credentials> named_key_of(const ContactOptions& contact) {
  return contact.key.file.empty() ? nullptr : credentials_of(contact);
}

NodeList::NodeList(const ContactOptions& contact, core::Duration patience)
    : named_{named_in(contact), net::Family::both}, status_due_{net::machine_time() + core::Duration::s(1)} {
  if (named_.size() == 0) members_ = listen_for(contact);
  const core::Instant end = net::machine_time() + patience;
  while (!named_.settled() && net::machine_time() < (named_.endpoints().empty() ? end : status_due_))
    std::this_thread::sleep_for(std::chrono::microseconds(200));
  update();
  if (empty() && !named_.settled()) throw BadInput("bellwether: the name server does not answer; give an IP address");
  for (const std::string& name : named_.unknown()) {
    const std::string text = "bellwether: '" + name + "' is no IP address, and no host of that name is known";
    if (empty()) throw BadInput(text);
    std::cerr << text << '\n';
  }
}

void NodeList::update() {
  all_.clear();
  for (const Endpoints& some : {named_.endpoints(), members_})
    for (const Endpoint& node : some)
      if (std::ranges::count(all_, node) == 0) all_.push_back(node);
}

NodeList::Endpoint NodeList::next() {
  update();
  for (std::size_t passed_over = 0;; ++passed_over) {
    if (next_ >= all_.size()) next_ = 0;
    const Endpoint node = all_[next_++];
    if (passed_over == all_.size() || !is_silent(node)) return node;
  }
}

bool NodeList::is_silent(const Endpoint& node) {
  const Endpoints named = named_.endpoints();
  const auto is_untried = [&](const Endpoint& one) {
    return !reached_.contains(one) && std::ranges::count(named, one) == 0;
  };
  if (reached_.empty() || !is_untried(node)) return false;
  if (probes_ == nullptr) probes_ = std::make_unique<AddressProbes>();
  for (const Endpoint& one : all_)
    if (is_untried(one)) probes_->begin(one);
  return !probes_->take_answer(node);
}

void NodeList::on_reached(const Endpoint& node) {
  reached_.insert(node);
  named_.prefer_family_of(node);
  update();
}

bool NodeList::is_of_same_group(const net::Json& status) const {
  return !group_id_.empty() && net::text_or_empty(status, "group_id") == group_id_;
}

bool NodeList::is_of_other_group(const net::Json& status) const {
  return !group_id_.empty() && status.contains("group_id") && status["group_id"] != group_id_;
}

std::string NodeList::learn(const net::Json& status) {
  const std::string id = net::text_or_empty(status, "group_id");
  if (is_of_other_group(status)) return "is of the group with the id " + id + ", not of " + group_id_;
  // It may become a member of any group between two requests.
  if (id.empty() && !group_id_.empty()) return "is not known to be a member of the group yet";
  group_id_ = id;
  bool replaces = status.value("leader", net::Json()).is_string();
  for (const net::Json& peer : status.value("peers", net::Json::array())) {
    const std::optional<Endpoint> address = address_of(peer);
    if (!address) continue;
    if (std::exchange(replaces, false)) members_.clear();
    if (std::ranges::count(members_, *address) == 0) members_.push_back(*address);
  }
  update();
  return "";
}

bool NodeList::wants_status() {
  const core::Instant now = net::machine_time();
  if (now < status_due_) return false;
  status_due_ = now + core::Duration::s(1);
  return true;
}

std::optional<NodeList::Endpoint> address_of(const net::Json& peer) {
  boost::system::error_code error;
  const auto host = boost::asio::ip::make_address(net::text_or_empty(peer, "host"), error);
  const net::Json port = peer.is_object() ? peer.value("tcp_port", net::Json()) : net::Json();
  if (error || !port.is_number_unsigned() || port.get<std::uint64_t>() > UINT16_MAX) return std::nullopt;
  return NodeList::Endpoint{host, port.get<std::uint16_t>()};
}

std::string none_found(const ContactOptions& contact) {
  return "no node of group " + contact.group + " was found; is one running, with the same --discovery?\n";
}

}  // namespace tools
