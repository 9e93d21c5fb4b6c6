#include "net/client/line_link.hpp"

#include <array>
#include <chrono>
#include <utility>

#include "net/mesh/stream.hpp"
#include "net/secure/access.hpp"
#include "net/secure/credentials.hpp"
#include "net/secure/token.hpp"

namespace net {

using boost::system::error_code;

// Lives until its last callback has come.
struct LineLink::Connection {
  explicit Connection(asio::io_context& io) : stream{std::make_shared<Stream>(io.get_executor())} {}

  std::shared_ptr<Stream> stream;
  std::array<char, 16 << 10> bytes{};
  bool open = false;
};

// Wraps a callback so that it does nothing once this object or the current connection is gone.
auto LineLink::guard(auto then) {
  return lifetime_.guard([this, then = std::move(then), connection = connection_](const auto&... result) {
    if (connection == connection_) then(result...);
  });
}

LineLink::~LineLink() {
  if (connection_ != nullptr) connection_->stream->close();
}

void LineLink::connect(const asio::ip::tcp::endpoint& to) {
  close();
  denial_.clear();
  connection_ = std::make_shared<Connection>(io_);
  limit_time();
  const auto on_connect = [this](error_code error) {
    if (error) return end(error.message());
    connection_->stream->socket().set_option(asio::ip::tcp::no_delay(true), error);
    options_.credentials == nullptr ? on_open() : begin_tls();
  };
  connection_->stream->socket().async_connect(to, guard(on_connect));
}

void LineLink::limit_time() {
  if (!options_.time_limit) return;
  timer_.expires_after(std::chrono::seconds(2));
  timer_.async_wait(guard([this](error_code error) {
    if (!error && !connection_->open) end("no answer within 2 s");
  }));
}

void LineLink::begin_tls() {
  limit_time();
  const auto on_handshake = [this](error_code error) {
    if (!error) return on_open();
    const std::string why = handshake_problem(error);
    if (!why.empty()) denial_ = "has another key, or is of another --group";
    end(why.empty() ? error.message() : why);
  };
  connection_->stream->begin_tls(options_.credentials->tls, TlsSession::Side::client, guard(on_handshake));
}

void LineLink::on_open() {
  connection_->open = true;
  timer_.cancel();
  read();
  if (!options_.token.empty()) send(token_line(options_.token));
  handlers_.on_open();
}

void LineLink::close() {
  if (const auto closed = std::exchange(connection_, nullptr)) closed->stream->close();
  timer_.cancel();
  received_.clear(), unsent_.clear();
  writing_ = false;
}

void LineLink::end(const std::string& why) {
  close();
  handlers_.on_close(why);
}

void LineLink::read() {
  const auto on_read = [this](error_code error, std::size_t size) {
    if (error) return end("the connection was closed: " + error.message());
    on_bytes({connection_->bytes.data(), size});
  };
  connection_->stream->read_some(asio::buffer(connection_->bytes), guard(on_read));
}

void LineLink::on_bytes(std::string_view bytes) {
  const Connection* const connection = connection_.get();
  for (std::size_t end_of_line = 0; (end_of_line = bytes.find('\n')) != std::string_view::npos;) {
    received_ += bytes.substr(0, end_of_line);
    std::string line = std::exchange(received_, {});
    bytes.remove_prefix(end_of_line + 1);
    if (const std::string reason = reason_of_denial(line); !reason.empty()) {
      denial_ = "refuses this client, because " + reason;
      return end(reason);
    }
    handlers_.on_line(std::move(line));
    if (connection != connection_.get()) return;
  }
  received_ += bytes;
  received_.size() > options_.max_line ? end("the answer is too long") : read();
}

// A write that fails closes nothing: what the other side has said before it left is still read.
void LineLink::flush() {
  if (connection_ == nullptr || !connection_->open || writing_ || unsent_.empty()) return;
  if (connection_->stream->write(unsent_)) return;
  writing_ = true;
  connection_->stream->write_rest(guard([this](error_code error) {
    writing_ = false;
    if (!error) flush();
  }));
}

int LineLink::descriptor() const {
  return connection_ == nullptr ? -1 : connection_->stream->socket().native_handle();
}

}  // namespace net
