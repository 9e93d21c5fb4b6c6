#include "net/mesh/sockets.hpp"

#include <utility>

namespace net {

Sockets::Sockets(asio::io_context& io, const MessageCodec& codec, core::Member self, Addresses addresses, Form form,
                 std::function<void(const std::string&)> log, Credentials* credentials)
    : io_{io},
      codec_{codec},
      self_{self},
      addresses_{std::move(addresses)},
      form_{form},
      log_{std::move(log)},
      credentials_{credentials},
      sent_(addresses_.size()),
      received_(addresses_.size()),
      rules_(addresses_.size()),
      watches_(addresses_.size()) {}

void Sockets::open(MessageHandler& handler) {
  open(handler, asio::ip::tcp::acceptor(io_, addresses_[self_]));
}

void Sockets::open(MessageHandler& handler, asio::ip::tcp::acceptor acceptor, LineHandler* line_handler,
                   std::vector<asio::ip::udp::endpoint> datagrams) {
  if (datagrams.empty())
    for (const auto& address : addresses_) datagrams.emplace_back(address.address(), address.port());
  handler_ = &handler;
  const Receivers receivers{codec_, *this, line_handler, credentials_, log_};
  mesh_.emplace(std::move(acceptor), receivers, self_, addresses_, form_);
  datagrams_.emplace(io_, receivers, self_, std::move(datagrams), form_);
}

void Sockets::set_address(core::Member peer, const asio::ip::tcp::endpoint& tcp, const asio::ip::udp::endpoint& udp) {
  mesh_->set_address(peer, tcp);
  datagrams_->set_address(peer, udp);
}

void Sockets::on_message(core::Message message, std::string_view written) {
  // A message of a node to itself tells it what is on its disk, and never comes by the network.
  if (message.from == self_) return log_("a message in the name of this node itself");
  received_[message.from].count(written);
  handler_->on_message(std::move(message), written);
}

void Sockets::send(core::Member to, const core::Message& message, std::string_view written) {
  sent_[to].count(written);
  const bool datagram = rules_[to].is_datagram(message);
  if (datagram) datagrams_->send(to, written), watches_[to].on_sent();
  if (!datagram || watches_[to].blocked()) mesh_->send(to, written);
}

void Sockets::flush() {
  mesh_->flush();
}

void Sockets::close() {
  if (mesh_) mesh_->close();
  if (datagrams_) datagrams_->close();
}

}  // namespace net
