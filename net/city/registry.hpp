// The registry port of the original dispatch system, where its clients ask for the servers of a group. A request is one
// JSON object without line end; after the answer the connection is closed. All members on a host share the port, and
// any of them answers.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <functional>
#include <string>
#include <string_view>

#include <deque>
#include "net/mesh/listener.hpp"

namespace net {

namespace asio = boost::asio;

class RegistrySession;

class Registry {
 public:
  using Answer = std::function<std::string(std::string_view request)>;

  // Throws boost::system::system_error if the port cannot be opened.
  Registry(asio::io_context& io, const asio::ip::tcp::endpoint& here, Answer answer);
  Registry(const Registry&) = delete;
  Registry& operator=(const Registry&) = delete;

 private:
  void on_connection(asio::ip::tcp::socket socket);

  Answer answer_;
  std::deque<std::weak_ptr<RegistrySession>> sessions_;  // oldest first
  Listener listener_;
  LifetimeToken lifetime_;
};

}  // namespace net
