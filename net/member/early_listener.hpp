// Accepts connections before the node is a member: clients are answered; a member that sends a message is disconnected,
// and connects again later.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <string>

#include "core/group/config.hpp"
#include "net/mesh/incoming_connections.hpp"
#include "net/mesh/listener.hpp"

namespace tools {

class EarlyListener final : public net::MessageHandler {
 public:
  // REQUIRES: all outlive the run of the acceptor's io_context.
  EarlyListener(boost::asio::ip::tcp::acceptor acceptor, const std::string& group, net::LineHandler& clients,
                net::Credentials* credentials);

  // Accepts no more connections here. Those that are open stay so.
  boost::asio::ip::tcp::acceptor release() { return listener_.release(); }

 private:
  // Never called: without members, no message is valid.
  void on_message(core::Message, std::string_view) override {}
  void on_link_down(core::Member) override {}

  const core::Config no_members_{};
  const net::MessageCodec codec_;
  net::IncomingConnections connections_;
  net::Listener listener_;
};

}  // namespace tools
