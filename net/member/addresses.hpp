// Reads HOST:PORT.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <string>

namespace tools {

// Host names are resolved. `what`: the flag or key, for error messages. Throws BadInput.
boost::asio::ip::address address_of(const std::string& what, const std::string& host);
boost::asio::ip::tcp::endpoint endpoint_of(const std::string& what, const std::string& text);

}  // namespace tools
