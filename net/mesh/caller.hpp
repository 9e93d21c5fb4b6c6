// Asks the kernel who owns the other end of a TCP connection: see sock_diag(7).
#pragma once

#include <boost/asio/ip/tcp.hpp>

#include "net/secure/access.hpp"

namespace net {

// A process in another network namespace, as in another container, is a stranger.
Caller caller_at(const boost::asio::ip::tcp::socket& socket);

}  // namespace net
