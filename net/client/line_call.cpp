#include "net/client/line_call.hpp"

#include <chrono>
#include <utility>

#include "net/mesh/stream.hpp"
#include "net/secure/credentials.hpp"

namespace net {

using boost::system::error_code;

LineCall::LineCall(asio::io_context& io, std::string line, std::function<void(const Answer&)> then,
                   Credentials* credentials)
    : stream_{std::make_shared<Stream>(io.get_executor())},
      timeout_{io},
      line_{std::move(line) + '\n'},
      then_{std::move(then)},
      credentials_{credentials} {}

void LineCall::begin(asio::io_context& io, const asio::ip::tcp::endpoint& to, std::string line,
                     std::function<void(const Answer&)> then, Credentials* credentials) {
  std::make_shared<LineCall>(io, std::move(line), std::move(then), credentials)->connect(to);
}

void LineCall::renew_timeout() {
  timeout_.expires_after(std::chrono::seconds(2));
  timeout_.async_wait([self = shared_from_this()](error_code error) {
    if (!error) self->end({"", "no answer within 2 s"});
  });
}

void LineCall::connect(const asio::ip::tcp::endpoint& to) {
  renew_timeout();
  stream_->socket().async_connect(to, [self = shared_from_this()](error_code error) {
    if (error) return self->end({"", error.message()});
    self->stream_->socket().set_option(asio::ip::tcp::no_delay(true), error);
    self->credentials_ == nullptr ? self->write() : self->begin_tls();
  });
}

void LineCall::begin_tls() {
  renew_timeout();
  stream_->begin_tls(credentials_->tls, TlsSession::Side::client, [self = shared_from_this()](error_code error) {
    if (!error) return self->write();
    const std::string why = handshake_problem(error);
    self->end({"", why.empty() ? error.message() : why});
  });
}

void LineCall::write() {
  renew_timeout();
  stream_->write(line_);
  stream_->write_rest([self = shared_from_this()](error_code error) {
    if (error) return self->end({"", error.message()});
    self->read();
  });
}

void LineCall::read() {
  stream_->read_some(asio::buffer(bytes_), [self = shared_from_this()](error_code error, std::size_t size) {
    if (error) return self->end({"", "the connection was closed: " + error.message()});
    const std::string_view fresh(self->bytes_.data(), size);
    const std::size_t line_end = fresh.find('\n');
    self->received_ += fresh.substr(0, line_end);
    if (line_end != std::string_view::npos) return self->end({std::move(self->received_), ""});
    if (self->received_.size() > kMaxBytes) return self->end({"", "the answer is too long"});
    self->read();
  });
}

// Pending operations end with an error then, and find no callback.
void LineCall::end(const Answer& answer) {
  const auto then = std::exchange(then_, nullptr);
  if (!then) return;
  timeout_.cancel();
  stream_->close();
  then(answer);
}

}  // namespace net
