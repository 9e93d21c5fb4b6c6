// Addresses as people give them. What a name means may change while a program runs, or be unknown for a while.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <boost/asio/ip/tcp.hpp>

namespace net {

struct HostPort {
  std::string host;  // a name, or an IP address without brackets
  std::uint16_t port = 0;

  HostPort(std::string name, std::uint16_t number) : host{std::move(name)}, port{number} {}
  HostPort(const boost::asio::ip::tcp::endpoint& at) : host{at.address().to_string()}, port{at.port()} {}
};

enum class Family : std::uint8_t { v4, v6, both };

// Waits for the name server. Returns at most 16 addresses: those of the preferred family, if it has any. Of
// both, IPv4 comes first.
std::vector<boost::asio::ip::address> look_up(const std::string& host, Family preferred = Family::v4);

// Keeps a list of addresses resolved. Each name is looked up on a thread of its own, so that a silent name server
// delays neither the caller, nor other names, nor the end of the program.
class HostNames {
 public:
  explicit HostNames(const std::vector<HostPort>& names, Family preferred = Family::v4);

  // As last known, in the order of the names. Never waits; starts a lookup for each result that is a second old. A
  // name that becomes unknown keeps its addresses.
  std::vector<boost::asio::ip::tcp::endpoint> endpoints();
  // This one has answered. From now on, its name means only addresses of that family, while it has any.
  void prefer_family_of(const boost::asio::ip::tcp::endpoint& reached);
  // Each name has been looked up once.
  [[nodiscard]] bool settled() const;
  // The names whose last lookup has failed.
  [[nodiscard]] std::vector<std::string> unknown() const;
  [[nodiscard]] std::size_t size() const { return entries_.size(); }

 private:
  struct Entry;
  std::vector<std::shared_ptr<Entry>> entries_;
};

}  // namespace net
