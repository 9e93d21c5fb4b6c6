#include "net/mesh/stream.hpp"

#include <netinet/tcp.h>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>

#include "core/message/transport_rules.hpp"

namespace net {

using boost::system::error_code;

namespace {

constexpr auto kTlsFailed = asio::error::access_denied;

// By default, Asio writes 64 kB with each system call.
std::size_t all_at_once(error_code error, std::size_t) {
  return error ? 0 : SIZE_MAX;
}

}  // namespace

std::string handshake_problem(error_code error) {
  return error == kTlsFailed ? "it does not have this group's key, or names another --group" : "";
}

void Stream::receive_records(auto then) {
  socket_.async_read_some(asio::buffer(received_), [self = shared_from_this(), then = std::move(then)](
                                                       error_code error, std::size_t size) mutable {
    self->tls_->input = {self->received_.data(), size};
    then(error);
  });
}

void Stream::fail_when_silent() {
  const auto set = [&](int level, int name, int value) {
    setsockopt(socket_.native_handle(), level, name, &value, sizeof value);
  };
  constexpr int kKeepaliveSeconds = core::kKeepaliveInterval.ns / core::Duration::s(1).ns;
  set(IPPROTO_TCP, TCP_USER_TIMEOUT, core::kUserTimeout.ns / core::Duration::ms(1).ns);
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
  set(IPPROTO_TCP, TCP_KEEPIDLE, kKeepaliveSeconds);
  set(IPPROTO_TCP, TCP_KEEPINTVL, kKeepaliveSeconds);
}

void Stream::begin_tls(Tls& tls, TlsSession::Side side, OnDone then) {
  tls_.emplace(tls, side);
  received_.resize(4 << 10);  // a stranger gets little memory
  shake_hands(std::move(then));
}

// A side that fails still sends its alert, so that the other one can tell why.
void Stream::shake_hands(OnDone then) {
  const bool done = tls_->shake_hands();
  sending_ = std::exchange(tls_->output, {}), sent_ = 0;
  write_rest([this, done, then = std::move(then)](error_code error) {
    if (error || done) return then(error);
    receive_records([this, then](error_code broken) { broken ? then(broken) : shake_hands(then); });
  });
}

void Stream::read_some(asio::mutable_buffer bytes, OnBytes then) {
  if (!tls_) return socket_.async_read_some(bytes, std::move(then));
  auto decrypt = [self = shared_from_this(), bytes, then = std::move(then)](error_code error = {}) mutable {
    const std::size_t size = self->tls_->decrypt({static_cast<char*>(bytes.data()), bytes.size()});
    if (size == 0 && self->tls_->failed()) return then(kTlsFailed, 0);
    error || size > 0 ? then(error, size) : self->read_some(bytes, std::move(then));
  };
  if (!tls_->needs_input() || tls_->failed()) return asio::post(socket_.get_executor(), std::move(decrypt));
  received_.resize(std::max(received_.size(), bytes.size()));
  receive_records(std::move(decrypt));
}

bool Stream::write(std::string& bytes) {
  if (tls_) tls_->encrypt(bytes);
  sending_.clear();
  std::swap(sending_, tls_ ? tls_->output : bytes);
  bytes.clear();
  error_code ignored;
  if (!socket_.non_blocking()) socket_.non_blocking(true, ignored);
  sent_ = socket_.write_some(asio::buffer(sending_), ignored);
  return sent_ == sending_.size() && !(tls_ && tls_->failed());
}

void Stream::write_rest(OnDone then) {
  asio::async_write(socket_, asio::buffer(sending_) + sent_, all_at_once,
                    [self = shared_from_this(), then = std::move(then)](error_code error, std::size_t) {
                      std::string().swap(self->sending_);  // with its memory: many clients may be connected
                      then(self->tls_ && self->tls_->failed() ? kTlsFailed : error);
                    });
}

void Stream::close() {
  error_code ignored;
  socket_.close(ignored);
}

}  // namespace net
