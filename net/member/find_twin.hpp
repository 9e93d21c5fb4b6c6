// Finds another process that is the same node, as when its data folder was copied.
#pragma once

#include <boost/asio/io_context.hpp>
#include <functional>
#include <optional>
#include <string>

#include "net/discovery/peer.hpp"
#include "net/secure/credentials.hpp"

namespace tools {

struct Twin {
  net::Address address;
  std::uint64_t incarnation = 0;  // 0: it has no place in the group yet
};

// Asks the process at this address who it is. `then` is called within seconds; with nothing if no process answers,
// or one that is another node or `self`.
void find_twin(boost::asio::io_context& io, net::Credentials* credentials, const std::string& group,
               const net::Peer& self, const net::Address& at, std::function<void(const std::optional<Twin>&)> then);

}  // namespace tools
