// Reads HOST:PORT.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <string>

#include "net/client/host_names.hpp"

namespace tools {

// `what`: the flag or key, for error messages. An IPv6 address may be in brackets. All throw BadInput.
boost::asio::ip::address address_of(const std::string& what, const std::string& host);  // looks a name up
net::HostPort host_port_of(const std::string& what, const std::string& text);           // does not
net::HostPort advertised_of(const std::string& what, const std::string& text);  // the same, but not 0.0.0.0 or ::

}  // namespace tools
