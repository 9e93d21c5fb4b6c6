// Sends messages to one client with a pause after each. An original client treats the result of each read as one
// message, so two that arrive together are both lost.
#pragma once

#include <deque>
#include <memory>
#include <string>

#include "core/base/time.hpp"
#include "net/port/line_handler.hpp"

namespace net {

class PacedWriter {
 public:
  static constexpr core::Duration kGap = core::Duration::ms(150);
  static constexpr std::size_t kMaxBytes = 4'095;  // with the line end; an original client reads no more at once
  static constexpr std::size_t kMaxQueued = 1'000;

  PacedWriter() = default;
  explicit PacedWriter(std::weak_ptr<ClientConnection> connection) : connection_{std::move(connection)} {}

  // Queues a message. It is dropped if it is too long for the client, or if too many wait.
  void send(std::string message) {
    if (message.size() < kMaxBytes && queue_.size() < kMaxQueued) queue_.push_back(std::move(message));
  }
  // Sends what is due. Returns when to call it again.
  core::Instant on_timer(core::Instant now) {
    const auto connection = connection_.lock();
    if (connection == nullptr) queue_.clear();
    if (queue_.empty()) return core::Instant::never();
    if (now >= next_) {
      connection->send(std::move(queue_.front()));
      queue_.pop_front();
      next_ = now + kGap;
    }
    return queue_.empty() ? core::Instant::never() : next_;
  }

  [[nodiscard]] bool is_closed() const { return connection_.expired(); }
  [[nodiscard]] bool writes_to(const std::shared_ptr<ClientConnection>& connection) const {
    return connection_.lock() == connection;
  }
  void close() {
    if (const auto connection = connection_.lock()) connection->close_when_sent();
  }

 private:
  std::weak_ptr<ClientConnection> connection_;
  std::deque<std::string> queue_;
  core::Instant next_;  // earliest time of the next message
};

}  // namespace net
