// Finds out whether the datagrams to one peer arrive, from the count that the peer reports over TCP.
#pragma once

#include <cstdint>
#include <optional>

namespace net {

class DatagramWatch {
 public:
  void on_sent() { ++unconfirmed_; }
  // True: blocked() has changed.
  bool on_report(std::uint64_t received) {
    const bool before = blocked_;
    if (received != reported_) unconfirmed_ = 0;
    if (reported_) blocked_ = received == reported_ && (blocked_ || unconfirmed_ >= 3);
    reported_ = received;
    return blocked_ != before;
  }
  // TCP has failed, too: what was lost meanwhile says nothing about UDP.
  void on_silence() { reported_.reset(); }
  [[nodiscard]] bool blocked() const { return blocked_; }

 private:
  std::optional<std::uint64_t> reported_;
  std::uint64_t unconfirmed_ = 0;
  bool blocked_ = false;
};

}  // namespace net
