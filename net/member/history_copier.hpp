// Fetches from the other members the events that this one has got as a snapshot, so that `tail` can read them here. It
// asks as `tail` does, one piece at a time.
#pragma once

#include "net/client/line_call.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

class HistoryCopier {
 public:
  // REQUIRES: all outlive this.
  HistoryCopier(boost::asio::io_context& io, NodeRuntime& runtime, const net::Membership& membership, const Log& log,
                net::Credentials* credentials);

  // The history has all that the other voters can give.
  [[nodiscard]] bool complete() const;

 private:
  void wait();
  bool log_lags();
  void fetch_from(core::Seq seq);
  void ask(core::Member first);
  void on_answer(core::Member peer, const net::Json& answer);

  boost::asio::io_context& io_;
  NodeRuntime& runtime_;
  const net::Membership& membership_;
  const Log& log_;
  net::Credentials* credentials_;
  struct Pass {
    core::Seq base = 0;                    // of the log, when it began
    core::Seq wanted = 0, next_known = 0;  // next_known: the first after `wanted` that a peer has
    std::uint64_t copied = 0;
    bool all_answered = true;
  } pass_;
  core::Seq complete_to_ = 0;
  core::Seq goal_ = 0;  // the end of the leader's log at that time
  core::Instant goal_set_;
  boost::asio::steady_timer timer_;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
