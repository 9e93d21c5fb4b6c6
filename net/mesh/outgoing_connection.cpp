#include "net/mesh/outgoing_connection.hpp"

#include <algorithm>
#include <utility>

#include "net/mesh/endpoint_text.hpp"
#include "net/mesh/stream.hpp"
#include "net/secure/credentials.hpp"

namespace net {
namespace {

using boost::system::error_code;
using std::chrono::milliseconds;

constexpr milliseconds kFirstPause{20}, kMaxPause{1'000};
constexpr std::chrono::seconds kHandshakePatience{5};
constexpr std::chrono::seconds kConnectPatience{2};  // TCP would try again after pauses that double

}  // namespace

OutgoingConnection::OutgoingConnection(const asio::any_io_executor& io, asio::ip::tcp::endpoint to, core::Member peer,
                                       std::string greeting, const Receivers& receivers)
    : stream_{std::make_shared<Stream>(io)},
      timer_{io},
      to_{std::move(to)},
      peer_{peer},
      greeting_{std::move(greeting)},
      receivers_{receivers},
      pause_{kFirstPause} {}

void OutgoingConnection::connect() {
  if (to_.port() == 0 || std::exchange(connecting_, true)) return;
  stream_ = std::make_shared<Stream>(timer_.get_executor());
  give_up_after(kConnectPatience);
  stream_->socket().async_connect(to_, [self = shared_from_this()](error_code error) {
    if (self->closed_) return;
    if (error) return self->on_disconnected();
    self->receivers_.credentials == nullptr ? self->on_connected() : self->begin_tls();
  });
}

void OutgoingConnection::give_up_after(std::chrono::seconds patience) {
  timer_.expires_after(patience);
  timer_.async_wait([stream = stream_](error_code error) {
    if (!error) stream->close();
  });
}

// The other side may have stopped since it accepted the connection.
void OutgoingConnection::begin_tls() {
  give_up_after(kHandshakePatience);
  stream_->begin_tls(receivers_.credentials->tls, TlsSession::Side::client,
                     [self = shared_from_this()](error_code error) {
                       if (self->closed_) return;
                       if (!error) return self->on_connected();
                       if (const std::string why = handshake_problem(error); !why.empty())
                         self->receivers_.log(text_of(self->to_) + ": " + why);
                       self->on_disconnected();
                     });
}

void OutgoingConnection::retry_now() {
  if (connected_ || connecting_) return;
  pause_ = kFirstPause;
  timer_.cancel();
  connect();
}

// Gives up a connection, or an attempt, to the old address; then the new one is tried.
void OutgoingConnection::set_address(const asio::ip::tcp::endpoint& to) {
  if (to == to_) return;
  to_ = to;
  pause_ = kFirstPause;
  timer_.cancel();
  if (connected_) return on_disconnected();
  if (!connecting_) return connect();
  stream_->close();
}

void OutgoingConnection::close() {
  closed_ = true;
  timer_.cancel();
  stream_->close();
}

void OutgoingConnection::on_connected() {
  error_code ignored;
  stream_->socket().set_option(asio::ip::tcp::no_delay(true), ignored);
  stream_->fail_when_silent();
  timer_.cancel();
  connecting_ = false;
  connected_ = true;
  pause_ = kFirstPause;
  queue_ = greeting_;
  flush();
  wait_for_close();
}

// The other side sends nothing here: a read ends only when the connection does.
void OutgoingConnection::wait_for_close() {
  stream_->read_some(asio::buffer(&byte_, 1), [self = shared_from_this(), stream = stream_](error_code error, auto) {
    if (self->closed_ || self->stream_ != stream || !self->connected_) return;
    if (error) return self->on_disconnected();
    self->wait_for_close();
  });
}

// The end of a connection with an outdated key says nothing about the peer: the next attempt does.
void OutgoingConnection::on_disconnected() {
  const bool changes_key = connected_ && stream_->has_other_key();
  connected_ = connecting_ = false;
  stream_->close();
  queue_.clear();
  busy_ = false;
  if (changes_key) return connect();
  timer_.expires_after(pause_);
  pause_ = std::min(pause_ * 2, kMaxPause);
  timer_.async_wait([self = shared_from_this()](error_code error) {
    if (!error && !self->closed_) self->connect();
  });
  receivers_.messages.on_link_down(peer_);
}

void OutgoingConnection::send(std::string_view frame) {
  if (connected_ && queue_.size() + frame.size() <= kMaxQueued) queue_ += frame;
}

void OutgoingConnection::flush() {
  if (connected_ && stream_->is_revoked()) return on_disconnected();
  if (!connected_ || busy_ || queue_.empty()) return;
  writing_ = queue_.size();
  if (stream_->write(queue_)) return;
  busy_ = true;
  stream_->write_rest([self = shared_from_this(), stream = stream_](error_code error) {
    if (self->closed_ || self->stream_ != stream || !self->connected_) return;
    self->busy_ = false;
    if (error) return self->on_disconnected();
    self->flush();
  });
}

}  // namespace net
