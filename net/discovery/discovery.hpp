// Announces this node and finds others, in up to three ways at once: multicast, broadcast beacons, and seeds
// (configured addresses). It only finds out which nodes are where; who may vote is decided elsewhere.
#pragma once

#include <algorithm>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <list>
#include <map>
#include <set>

#include "net/client/host_names.hpp"
#include "net/discovery/announcement.hpp"
#include "net/discovery/datagram_channel.hpp"
#include "net/port/lifetime_token.hpp"
#include "net/secure/credentials.hpp"

namespace net {

struct DiscoveryOptions {
  bool multicast = false, beacon = false;
  std::vector<HostPort> seeds{};
  asio::ip::address_v4 multicast_group{{239, 255, 255, 250}};
  std::uint16_t multicast_port = 5007, beacon_port = 9999;
  core::Duration interval = core::Duration::s(2);

  // A node is considered absent after this time without an announcement.
  [[nodiscard]] core::Duration timeout() const { return std::max(core::Duration::s(6), interval * 3); }
};

class Discovery {
 public:
  struct Handlers {
    std::function<Announcement()> announcement;                // this node's announcement, as of now
    std::function<void(const Announcement&)> on_announcement;  // from another node of the group
    std::function<Address()> next_member;         // it is asked like a seed; the host is empty: there is none
    std::function<void(const std::string&)> log;  // what is wrong with a received announcement
  };

  // Starts to send and to listen. Throws boost::system::system_error if a channel cannot be opened. `credentials`: null
  // believes everybody. `host`: at which the node listens. REQUIRES: they and the address outlive this.
  Discovery(asio::io_context& io, DiscoveryOptions options, const std::string& host, const Address& own_address,
            std::string group, Handlers handlers, Credentials* credentials);
  Discovery(const Discovery&) = delete;
  Discovery& operator=(const Discovery&) = delete;

  // This node's announcement has changed: it is sent at once, but at most every 100 ms.
  void announce_soon();
  // Sends this node's announcement to one address.
  void send_announcement(const Address& address);
  // Another node has sent its announcement as a request. Returns the answer: this node's announcement and all recent
  // ones.
  std::string on_request(const Json& call);
  // A seed that has never answered, as text; empty: all have.
  std::string silent_seed();

 private:
  void announce();
  void await_seeds();
  void send_to_all(std::string_view datagram);
  void on_datagram(std::string_view bytes, const std::string& from);
  void ask(const asio::ip::tcp::endpoint& node, const std::string& line);
  void schedule(core::Duration in);
  void on_announcement(std::variant<Announcement, Unrelated, std::string> read, const std::string& from);
  void on_answer(const std::string& answer, const asio::ip::tcp::endpoint& from);

  struct Recent {
    Announcement announcement;
    core::Instant at;
  };

  asio::io_context& io_;
  DiscoveryOptions options_;
  const Address& own_address_;
  HostNames seeds_;
  std::string group_;
  Handlers handlers_;
  Credentials* credentials_;
  std::optional<DatagramSeal> seal_;
  std::list<DatagramChannel> channels_;
  asio::steady_timer timer_, seed_timer_;
  std::size_t seeds_asked_ = 0;
  std::set<asio::ip::tcp::endpoint> answered_;
  core::Instant last_sent_{};
  std::map<core::Id128, Recent> recent_;
  LifetimeToken lifetime_;
};

}  // namespace net
