#include "net/mesh/datagrams.hpp"

#include <boost/asio/buffer.hpp>

#include "net/mesh/endpoint_text.hpp"
#include "net/secure/credentials.hpp"

namespace net {

using boost::system::error_code;

Datagrams::Datagrams(asio::io_context& io, Receivers receivers, core::Member self,
                     std::vector<asio::ip::udp::endpoint> addresses, Form form)
    : receivers_{std::move(receivers)}, form_{form}, addresses_{std::move(addresses)}, socket_{io, addresses_[self]} {
  if (Credentials* const own = receivers_.credentials; own != nullptr) seal_.emplace(own->keys, own->self);
  socket_.non_blocking(true);
  read();
}

void Datagrams::send(core::Member to, std::string_view written) {
  if (addresses_[to].port() == 0) return;
  datagram_ = preamble(form_, receivers_.codec.group());
  append_frame(datagram_, form_, written);
  if (seal_) datagram_ = seal_->seal(datagram_);
  error_code ignored;  // if the buffer is full, the heartbeat is lost
  socket_.send_to(asio::buffer(datagram_), addresses_[to], 0, ignored);
}

void Datagrams::send_to(const asio::ip::udp::endpoint& to, std::string_view bytes) {
  error_code ignored;
  socket_.send_to(asio::buffer(bytes), to, 0, ignored);
}

// Errors here tell that an earlier datagram had no receiver. They are ignored: broken connections show that better.
void Datagrams::read() {
  socket_.async_receive_from(asio::buffer(bytes_), from_, lifetime_.guard([this](error_code error, std::size_t size) {
    if (!socket_.is_open()) return;
    if (!error) on_datagram({bytes_.data(), size});
    read();
  }));
}

void Datagrams::on_datagram(std::string_view bytes) {
  std::string why;
  if (seal_) {
    const DatagramSeal::Opened opened = seal_->open(bytes);
    why = describe(opened.problem);
    if (opened.problem == DatagramSeal::Problem::none) why = on_message(opened.content);
  } else {
    why = on_message(bytes);
  }
  if (why.empty() || (fallback_ && fallback_(bytes, from_))) return;
  receivers_.log(text_of(from_) + " (datagram): " + why);
}

std::string Datagrams::on_message(std::string_view bytes) {
  Frames frames(receivers_.codec.group());
  frames.feed(bytes);
  const auto frame = frames.next();
  if (!frame) return frames.error().empty() ? "cut short" : frames.error();
  auto read = receivers_.codec.decode(*frame, frames.form());
  auto* const message = std::get_if<core::Message>(&read);
  if (message == nullptr) return "bad message: " + std::get<std::string>(read);
  ++received_[message->from];
  receivers_.messages.on_message(std::move(*message), frames.form() == Form::binary ? *frame : std::string_view{});
  return "";
}

void Datagrams::close() {
  error_code ignored;
  socket_.close(ignored);
}

}  // namespace net
