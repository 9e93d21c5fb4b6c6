// Measures the link to one peer, in rounds of PROBEs. It decides nothing.
//
// Empty probes are datagrams, and show loss, which a connection would hide. Probes with padding take the connection,
// and show its delay: latency, queues and retransmissions. The *lag* is that delay, plus lag::kLost heartbeat intervals
// times the share of datagrams that got no answer.
#pragma once

#include <bitset>
#include <optional>
#include <vector>

#include "core/placement/lag_constants.hpp"
#include "core/step/context.hpp"

namespace core {

inline Duration heartbeats(const Config& config, std::int64_t count) {
  return config.timing.heartbeat_interval * count;
}

// Bytes that a round puts on the connection.
struct ProbeLoad {
  std::uint64_t bytes = 0;
  bool both_ways = false;  // the peer sends as many back
};

void answer_probe(const Context& c, Member from, const Probe& probe);

class LinkMeter {
 public:
  // Once in each heartbeat interval: first update(), then one of the other two.
  void update(const Context& c);
  void watch(const Context& c, Member peer,
             bool closely);  // with few probes while the link is well; `closely`: only while it loses nothing
  void test(const Context& c, Member peer, ProbeLoad load);

  void on_answer(const Context& c, const ProbeAck& ack);

  // These are as of the last update. While samples are few, the first errs low and the second high.
  [[nodiscard]] Duration lag(const Config& config) const;
  [[nodiscard]] Duration proven_lag(const Config& config, int handicap) const;
  [[nodiscard]] Duration sure_lag(const Config& config) const;  // without a delay that one lost packet explains
  [[nodiscard]] Duration delay() const { return delay_; }
  [[nodiscard]] Duration shortest_trip() const { return shortest_trip_.value_or(Duration{}); }

 private:
  struct Round {
    Instant sent;
    std::size_t datagrams = 0;
    std::bitset<lag::kBurst> answered{};
  };

  void send_round(const Context& c, Member peer, bool doubts_loss, ProbeLoad load);
  void update_sure_delay(const Context& c);
  void count(const Round& round);
  [[nodiscard]] Duration lag_with(const Config& config, int lost, int of) const;
  [[nodiscard]] bool is_clean() const { return clean_run_ >= lag::kCleanRun; }
  [[nodiscard]] int lost() const { return static_cast<int>(losses_.count()); }

  // Loss.
  std::vector<Round> open_;            // whose answers may still come, oldest first
  std::bitset<lag::kSamples> losses_;  // of the last datagrams
  Instant last_burst_;
  int samples_ = 0;
  int clean_run_ = 0;
  bool missed_ = false;  // an answer in the last round

  // Delay.
  Instant first_round_ = Instant::never();  // answers to earlier probes do not count
  Instant last_round_, last_echoed_;        // when they were sent
  Instant waits_since_ = Instant::never();  // the oldest round that the connection has not answered
  std::optional<Duration> longest_trip_;    // since the last update
  std::optional<Duration> shortest_trip_;   // of all: the distance, without any queue
  Duration round_trip_;                     // in the last interval that had an answer
  Duration delay_;
  Duration sure_delay_;
  Instant last_prompt_;  // the last update with a delay near the shortest
};

}  // namespace core
