// How a client finds the servers of its group.
#pragma once

#include "net/city/client/finder.hpp"
#include "tools/live/client/client_options.hpp"

namespace tools {

// Listens to beacons, unless --server names servers. Throws BadInput.
void listen_for_servers(net::Finder& finder, boost::asio::io_context& io, const ServerSearch& search);
// Explains why the client found no server.
std::string nobody_answered(const net::Finder& finder);

}  // namespace tools
