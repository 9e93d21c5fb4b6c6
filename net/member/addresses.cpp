#include "net/member/addresses.hpp"

#include <boost/asio/io_context.hpp>
#include <charconv>

#include "core/base/bad_input.hpp"

namespace tools {

namespace ip = boost::asio::ip;

namespace {

std::string without_brackets(const std::string& host) {
  return host.size() > 2 && host.starts_with('[') && host.ends_with(']') ? host.substr(1, host.size() - 2) : host;
}

}  // namespace

ip::address address_of(const std::string& what, const std::string& host) {
  boost::system::error_code error;
  const ip::address address = ip::make_address(without_brackets(host), error);
  if (!error) return address;
  const auto found = net::look_up(host);
  if (found.empty())
    throw BadInput("bellwether: " + what + ": '" + host + "' is no IP address, and no host of that name is known");
  return found.front();
}

net::HostPort host_port_of(const std::string& what, const std::string& text) {
  const std::size_t colon = text.rfind(':');
  const std::string host = without_brackets(text.substr(0, colon));
  boost::system::error_code is_name;
  ip::make_address(host, is_name);
  if (colon == std::string::npos || colon == 0 || (is_name && host.find_first_of(":[]/@ ") != std::string::npos))
    throw BadInput("bellwether: " + what + ": '" + text + "' is not HOST:PORT, as in 127.0.0.1:8888 or [::1]:8888");
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(text.data() + colon + 1, text.data() + text.size(), port);
  if (error != std::errc{} || end != text.data() + text.size() || port == 0)
    throw BadInput("bellwether: " + what + ": '" + text.substr(colon + 1) + "' is not a whole number from 1 to 65535");
  return {host, port};
}

net::HostPort advertised_of(const std::string& what, const std::string& text) {
  net::HostPort address = host_port_of(what, text);
  boost::system::error_code is_name;
  if (ip::make_address(address.host, is_name).is_unspecified() && !is_name)
    throw BadInput("bellwether: " + what + ": " + address.host +
                   " is every address; give the one at which others find this node");
  return address;
}

}  // namespace tools
