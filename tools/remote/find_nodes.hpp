// Finds the nodes of a live group, for commands that talk to them.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <memory>
#include <vector>

#include "net/member/node_options.hpp"
#include "net/secure/credentials.hpp"

namespace tools {

// Returns the nodes that the options name, or else those that announce themselves within a few seconds.
std::vector<boost::asio::ip::tcp::endpoint> find_nodes(const ContactOptions& contact);

// With what the command shows that it belongs to the group; null: with --insecure. Throws BadInput.
std::unique_ptr<net::Credentials> credentials_of(const ContactOptions& contact);

// The same, but null without --key: clients need none.
std::unique_ptr<net::Credentials> named_key_of(const ContactOptions& contact);

// Adds the members that an answer to STATUS names, unless they are there already. So one address is enough.
void add_peers_in(const net::Json& status, std::vector<boost::asio::ip::tcp::endpoint>& nodes);

// For stderr, if find_nodes() finds none.
std::string none_found(const ContactOptions& contact);

}  // namespace tools
