// Joins a user's transport to the event loop of a member. It outlives the member's sessions, so the transport is opened
// and closed once. Each message gets a checksum, and one that arrives damaged is dropped.
#pragma once

#include <bellwether/transport.hpp>
#include <boost/asio/io_context.hpp>
#include <memory>
#include <mutex>
#include <string>

namespace tools {

class TransportPort final : private bellwether::Receiver {
 public:
  explicit TransportPort(std::unique_ptr<bellwether::Transport> transport) : transport_{std::move(transport)} {}
  ~TransportPort();
  TransportPort(const TransportPort&) = delete;
  TransportPort& operator=(const TransportPort&) = delete;

  // Opens the transport, unless it is open. Not before the data directory is locked: a second process of a member must
  // not take the address of the first.
  void open();
  // Until detach(), `receiver` gets what arrives, on the thread of `io`. At other times that is dropped.
  void attach(boost::asio::io_context& io, bellwether::Receiver& receiver);
  void detach();

  // `kind` becomes the first byte of what the other side receives.
  void send(std::size_t to, char kind, std::string_view content);
  void flush() { transport_->flush(); }

 private:
  void on_message(std::string_view bytes) override;
  void on_link_down(std::size_t member) override;

  std::mutex mutex_;  // for the next three
  boost::asio::io_context* io_ = nullptr;
  bellwether::Receiver* receiver_ = nullptr;
  std::size_t queued_bytes_ = 0;
  std::unique_ptr<bellwether::Transport> transport_;
  bool opened_ = false;
};

}  // namespace tools
