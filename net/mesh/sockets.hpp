// The sockets of a node: TCP connections for all messages except those that core::DatagramRule sends by UDP.
// Where datagrams do not arrive, these go both ways.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/message/transport_rules.hpp"
#include "net/mesh/datagram_watch.hpp"
#include "net/mesh/datagrams.hpp"
#include "net/mesh/mesh.hpp"
#include "net/port/transport.hpp"

namespace net {

// One address for each member, by its index. By default TCP and UDP use the same port.
using Addresses = std::vector<asio::ip::tcp::endpoint>;

// Messages and bytes sent to, or received from, one other member. Messages in JSON count no bytes.
struct Traffic {
  std::uint64_t messages = 0, bytes = 0;
  void count(std::string_view written) { ++messages, bytes += written.size(); }
};

class Sockets final : public Transport, private MessageHandler {
 public:
  // `log` gets the reason when a connection or datagram is rejected. `credentials`: null trusts everybody. REQUIRES:
  // codec and credentials outlive the sockets.
  Sockets(asio::io_context& io, const MessageCodec& codec, core::Member self, Addresses addresses, Form form,
          std::function<void(const std::string&)> log, Credentials* credentials = nullptr);

  // Connects to the other members and accepts connections: at the configured address, or with an acceptor that listens
  // already. `line_handler` gets lines from clients; null: clients are rejected. `datagrams`: the UDP address of each
  // member; empty: the same ports as TCP. Throws boost::system::system_error if a port is taken. REQUIRES: handler and
  // line_handler outlive the io_context's run.
  void open(MessageHandler& handler);
  void open(MessageHandler& handler, asio::ip::tcp::acceptor acceptor, LineHandler* line_handler = nullptr,
            std::vector<asio::ip::udp::endpoint> datagrams = {});
  // The member has moved to these addresses. REQUIRES: open.
  void set_address(core::Member peer, const asio::ip::tcp::endpoint& tcp, const asio::ip::udp::endpoint& udp);
  // `fallback` gets datagrams at the same port that are not from members. REQUIRES: open.
  void set_datagram_fallback(DatagramHandler fallback) { datagrams_->set_fallback(std::move(fallback)); }
  void send_datagram(const asio::ip::udp::endpoint& to, std::string_view bytes) { datagrams_->send_to(to, bytes); }
  void retry_now(core::Member peer) { mesh_->retry_now(peer); }
  [[nodiscard]] DatagramWatch& datagrams_to(core::Member peer) { return watches_[peer]; }
  [[nodiscard]] std::uint64_t datagrams_from(core::Member peer) const { return datagrams_->received_from(peer); }
  [[nodiscard]] bool is_connected(core::Member peer) const { return mesh_->is_connected(peer); }
  [[nodiscard]] std::size_t queued_bytes(core::Member peer) const { return mesh_->queued_bytes(peer); }
  // Counted since the start; what was sent may have been lost.
  [[nodiscard]] const Traffic& sent_to(core::Member peer) const { return sent_[peer]; }
  [[nodiscard]] const Traffic& received_from(core::Member peer) const { return received_[peer]; }

  void send(core::Member to, const core::Message& message, std::string_view written) override;
  void flush() override;
  void close() override;

 private:
  void on_message(core::Message message, std::string_view written) override;
  void on_link_down(core::Member peer) override {
    if (peer != self_) handler_->on_link_down(peer);
  }

  asio::io_context& io_;
  const MessageCodec& codec_;
  core::Member self_;
  Addresses addresses_;
  Form form_;
  std::function<void(const std::string&)> log_;
  Credentials* credentials_;
  MessageHandler* handler_ = nullptr;      // set by open()
  std::vector<Traffic> sent_, received_;   // by member
  std::vector<core::DatagramRule> rules_;  // by member
  std::vector<DatagramWatch> watches_;     // by member
  std::optional<Mesh> mesh_;
  std::optional<Datagrams> datagrams_;
};

}  // namespace net
