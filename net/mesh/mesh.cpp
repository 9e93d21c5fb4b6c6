#include "net/mesh/mesh.hpp"

#include <utility>

namespace net {

Mesh::Mesh(asio::ip::tcp::acceptor acceptor, const Receivers& receivers, core::Member self,
           const std::vector<asio::ip::tcp::endpoint>& addresses, Form form)
    : form_{form},
      handler_{receivers.messages},
      incoming_{acceptor.get_executor(),
                {receivers.codec, static_cast<MessageHandler&>(*this), receivers.lines, receivers.credentials,
                 receivers.log}},
      listener_{std::move(acceptor), [this](asio::ip::tcp::socket socket) { incoming_.add(std::move(socket)); }},
      outgoing_(addresses.size()) {
  for (std::size_t i = 0; i < addresses.size(); ++i) {
    const auto peer = static_cast<core::Member>(i);
    if (peer == self) continue;
    outgoing_[i] = std::make_shared<OutgoingConnection>(listener_.executor(), addresses[i], peer,
                                                        preamble(form, receivers.codec.group()), incoming_.receivers());
    outgoing_[i]->connect();
  }
}

void Mesh::on_message(core::Message message, std::string_view written) {
  retry_now(message.from);
  handler_.on_message(std::move(message), written);
}

void Mesh::send(core::Member to, std::string_view written) {
  if (outgoing_[to] == nullptr) return;
  frame_.clear();
  append_frame(frame_, form_, written);
  outgoing_[to]->send(frame_);
}

void Mesh::flush() {
  for (const auto& peer : outgoing_)
    if (peer != nullptr) peer->flush();
}

void Mesh::set_address(core::Member peer, const asio::ip::tcp::endpoint& address) {
  if (outgoing_[peer] != nullptr) outgoing_[peer]->set_address(address);
}

void Mesh::close() {
  listener_.close();
  for (const auto& peer : outgoing_)
    if (peer != nullptr) peer->close();
  incoming_.close();
}

}  // namespace net
