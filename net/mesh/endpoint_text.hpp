// Addresses of sockets, for people.
#pragma once

#include <boost/asio/ip/basic_endpoint.hpp>
#include <string>

namespace net {

// "127.0.0.1:7000", "[::1]:7000"
inline std::string text_of(const std::string& host, std::uint16_t port) {
  return (host.find(':') == std::string::npos ? host : '[' + host + ']') + ':' + std::to_string(port);
}

template <class Protocol>
std::string text_of(const boost::asio::ip::basic_endpoint<Protocol>& endpoint) {
  return text_of(endpoint.address().to_string(), endpoint.port());
}

}  // namespace net
