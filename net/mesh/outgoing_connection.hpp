// The connection that this member opens to another one, and on which it only sends. While it is down, messages are
// lost: the protocol repeats those that matter. Retries follow with growing pauses.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <memory>
#include <string>

#include "net/mesh/incoming_connection.hpp"

namespace net {

namespace asio = boost::asio;

class OutgoingConnection : public std::enable_shared_from_this<OutgoingConnection> {
 public:
  // Bytes in the queue; when the other side reads too slowly, what exceeds this is dropped.
  static constexpr std::size_t kMaxQueued = 64 << 20;

  // `greeting` begins every connection. REQUIRES: the receivers outlive the io_context's run.
  OutgoingConnection(const asio::any_io_executor& io, asio::ip::tcp::endpoint to, core::Member peer,
                     std::string greeting, const Receivers& receivers);

  // Does nothing while the port is 0.
  void connect();
  // The member has moved to this address.
  void set_address(const asio::ip::tcp::endpoint& to);
  // Tries to connect now instead of after the pause.
  void retry_now();
  // Closes the connection for good.
  void close();
  // Queues bytes; flush() sends all of them at once.
  void send(std::string_view frame);
  void flush();

  [[nodiscard]] bool is_connected() const { return connected_; }
  // Bytes queued or being written.
  [[nodiscard]] std::size_t queued_bytes() const { return queue_.size() + (busy_ ? writing_ : 0); }

 private:
  void give_up_after(std::chrono::seconds patience);
  void begin_tls();
  void on_connected();
  void wait_for_close();
  void on_disconnected();

  std::shared_ptr<Stream> stream_;  // a new one for each attempt
  asio::steady_timer timer_;        // until the next attempt, or the end of this one
  asio::ip::tcp::endpoint to_;
  core::Member peer_;
  std::string greeting_;
  const Receivers& receivers_;
  std::string queue_;
  std::size_t writing_ = 0;  // bytes of the last write
  std::chrono::milliseconds pause_;
  bool connected_ = false, busy_ = false, connecting_ = false, closed_ = false;
  char byte_ = 0;  // the other side should send nothing
};

}  // namespace net
