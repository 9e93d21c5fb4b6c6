// One end of a TCP connection: handshake, flow control, retransmission and timeouts as in Linux. It has no congestion
// control, and delays neither small segments nor acknowledgements.
#pragma once

#include <cerrno>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/rng.hpp"
#include "sim/base/tcp/retransmission_timeout.hpp"
#include "sim/kernel/tcp_ip/options.hpp"

namespace sim::sockets {

class Connection {
 public:
  static constexpr std::size_t kSegment = 32 << 10;  // bytes
  static constexpr std::size_t kFrame = tcp::kSegmentBytes;

  enum class State : std::uint8_t { connecting, accepting, open, time_wait, closed };

  // Sends `first`, which is a SYN or the answer to one. REQUIRES: `options` outlive this.
  Connection(core::Instant now, Packet first, const Options& options);

  void on_packet(core::Instant now, const Packet& packet, bool shut_read);
  void on_timer(core::Instant now);
  [[nodiscard]] core::Instant next_timer() const;

  void write(core::Instant now, std::string_view bytes);  // REQUIRES: can_send(), and they fit into room()
  void consume(std::size_t count);                        // of input()
  void finish(core::Instant now);                         // nothing more will be written
  void release(core::Instant now);                        // its last descriptor is closed
  void abort();

  [[nodiscard]] State state() const { return state_; }
  [[nodiscard]] std::uint64_t id() const { return header_.connection; }
  [[nodiscard]] bool was_open() const { return was_open_; }
  [[nodiscard]] bool is_over() const { return state_ >= State::time_wait; }
  [[nodiscard]] bool can_send() const { return state_ == State::open && !finishing_; }
  [[nodiscard]] bool peer_finished() const { return peer_finished_; }
  [[nodiscard]] std::string_view input() const { return std::string_view{input_}.substr(consumed_); }
  [[nodiscard]] std::size_t unacknowledged() const { return output_.size(); }
  [[nodiscard]] std::size_t room() const;

  std::vector<Packet> take_packets() { return std::exchange(packets_, {}); }
  int take_error() { return std::exchange(error_, 0); }  // why it has closed, as errno

 private:
  Packet& emit(Packet::Type type);
  void send_new(core::Instant now);
  std::uint64_t send_from(std::uint64_t seq, std::uint64_t end);   // one segment; returns where it ends
  [[nodiscard]] std::uint64_t piece_end(std::uint64_t end) const;  // of the next new one
  void send_again();
  void on_ack(core::Instant now, const Packet& packet);
  void on_segment(const Packet& packet);
  void on_silence(core::Instant now);
  void start_timer(core::Instant now);
  void close(int error);
  [[nodiscard]] std::uint64_t limit() const { return received_ - input().size() + options_->receive_buffer; }
  [[nodiscard]] core::Instant gives_up_at() const;
  [[nodiscard]] core::Instant keepalive_at() const;

  const Options* options_;
  Packet header_;
  State state_;
  bool was_open_ = false, released_ = false;
  int error_ = 0, timeout_error_ = ETIMEDOUT;
  std::vector<Packet> packets_;

  std::string output_;  // from acknowledged_ on
  std::uint64_t acknowledged_ = 0, sent_ = 0, peer_limit_ = 0;
  bool finishing_ = false, fin_sent_ = false, finished_first_ = false;

  std::string input_;
  std::size_t consumed_ = 0;  // of input_
  std::uint64_t received_ = 0, told_limit_ = 0;
  std::map<std::uint64_t, std::string> early_;  // segments behind a gap; an empty one is the FIN
  bool peer_finished_ = false;

  core::Instant retransmit_at_ = core::Instant::never(), ends_at_ = core::Instant::never();
  core::Instant waits_since_, heard_at_;
  int retries_ = 0, backoff_ = 0, duplicate_acks_ = 0, probes_ = 0;
  std::uint64_t recovers_until_ = 0;                              // what was sent when a loss was noticed
  std::optional<std::pair<std::uint64_t, core::Instant>> timed_;  // a segment's end, and when it was sent
  tcp::RetransmissionTimeout timeout_;
};

}  // namespace sim::sockets
