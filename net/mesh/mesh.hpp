// TCP between the members of a group. Each member connects to every other one and sends only on its own connections; it
// receives on those that others have opened. Messages to one member keep their order while the connection lasts.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <functional>
#include <memory>
#include <vector>

#include "net/mesh/incoming_connections.hpp"
#include "net/mesh/listener.hpp"
#include "net/mesh/outgoing_connection.hpp"

namespace net {

class Mesh final : private MessageHandler {
 public:
  // Connects to all members except those with port 0, whose address is not known yet. `acceptor` listens already.
  // REQUIRES: one address for each member.
  Mesh(asio::ip::tcp::acceptor acceptor, const Receivers& receivers, core::Member self,
       const std::vector<asio::ip::tcp::endpoint>& addresses, Form form);
  ~Mesh() { close(); }
  Mesh(const Mesh&) = delete;
  Mesh& operator=(const Mesh&) = delete;

  // Queues a message that is encoded in form(). flush() sends what is queued with one write for each member.
  void send(core::Member to, std::string_view written);
  void flush();
  // The member has moved to this address.
  void set_address(core::Member peer, const asio::ip::tcp::endpoint& address);
  // The member is known to be there: if the connection to it is down, it is tried again at once.
  void retry_now(core::Member peer) {
    if (outgoing_[peer] != nullptr) outgoing_[peer]->retry_now();
  }
  void close();

  [[nodiscard]] Form form() const { return form_; }
  [[nodiscard]] bool is_connected(core::Member peer) const {
    return outgoing_[peer] != nullptr && outgoing_[peer]->is_connected();
  }
  // Bytes queued for that member, or being written.
  [[nodiscard]] std::size_t queued_bytes(core::Member peer) const {
    return outgoing_[peer] == nullptr ? 0 : outgoing_[peer]->queued_bytes();
  }

 private:
  void on_message(core::Message message, std::string_view written) override;
  void on_link_down(core::Member peer) override { handler_.on_link_down(peer); }

  Form form_;
  MessageHandler& handler_;
  IncomingConnections incoming_;
  Listener listener_;
  std::vector<std::shared_ptr<OutgoingConnection>> outgoing_;  // by member; null for itself
  std::string frame_;
};

}  // namespace net
