#include "net/member/addresses.hpp"

#include <boost/asio/io_context.hpp>
#include <charconv>

#include "core/base/bad_input.hpp"

namespace tools {

namespace ip = boost::asio::ip;

ip::address address_of(const std::string& what, const std::string& host) {
  boost::system::error_code error;
  const ip::address address = ip::make_address(host, error);
  if (!error) return address;
  boost::asio::io_context io;
  ip::tcp::resolver resolver(io);
  const auto found = resolver.resolve(ip::tcp::v4(), host, "", error);
  if (error || found.empty())
    throw BadInput("bellwether: " + what + ": '" + host + "' is no IP address, and no host of that name is known");
  return found.begin()->endpoint().address();
}

ip::tcp::endpoint endpoint_of(const std::string& what, const std::string& text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string::npos || colon == 0)
    throw BadInput("bellwether: " + what + ": '" + text + "' is not HOST:PORT, as in 127.0.0.1:8888");
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(text.data() + colon + 1, text.data() + text.size(), port);
  if (error != std::errc{} || end != text.data() + text.size() || port == 0)
    throw BadInput("bellwether: " + what + ": '" + text.substr(colon + 1) + "' is not a whole number from 1 to 65535");
  return {address_of(what, text.substr(0, colon)), port};
}

}  // namespace tools
