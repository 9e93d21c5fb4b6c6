// Notices a member that has a leader and delivers nothing, though events wait: its disk hangs, or entries do not reach
// it.
#pragma once

#include "net/member/next_tick.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

class ProgressWatch {
 public:
  // REQUIRES: all outlive this.
  ProgressWatch(boost::asio::io_context& io, const NodeRuntime& runtime, const Log& log)
      : runtime_{runtime}, log_{log}, timer_{io} {
    on_timer();
  }

  // Why the member is stalled; empty: it is not.
  [[nodiscard]] const std::string& problem() const { return problem_; }
  // The last entry that the member knows to exist.
  [[nodiscard]] core::Seq end() const {
    const core::Node& node = runtime_.engine.node();
    return std::max(node.role() == core::Role::leader ? node.log().size() : node.commit(), node.parts().sync.wanted());
  }
  // Within this time a group without faults moves on, and a leader that was replaced steps down.
  [[nodiscard]] core::Duration patience() const {
    const core::Timing& timing = runtime_.config.timing;
    return std::max({timing.election_timeout, timing.hold_timeout,
                     runtime_.engine.node().parts().peers.links().regular_bound() * 2});
  }

 private:
  void on_timer() {
    const core::Node& node = runtime_.engine.node();
    const core::Instant now = net::machine_time();
    const bool moved = std::exchange(delivered_, runtime_.delivered.last()) != runtime_.delivered.last();
    const bool waits = end() > delivered_ || !node.parts().events.empty();
    if (moved || !waits) {
      since_ = now;
      if (!std::exchange(problem_, "").empty()) log_("delivers again");
    } else if (problem_.empty() && now - since_ > patience() && node.leader() != core::kNobody) {
      problem_ = "delivers nothing after event " + std::to_string(delivered_) +
                 ", though later ones wait; check its disk, and TCP between the members";
      log_(problem_);
    }
    timer_.expires_at(next_tick(std::chrono::milliseconds(100)));
    timer_.async_wait(lifetime_.guard([this](boost::system::error_code error) {
      if (!error) on_timer();
    }));
  }

  const NodeRuntime& runtime_;
  const Log& log_;
  core::Seq delivered_ = 0;
  core::Instant since_ = net::machine_time();
  std::string problem_;
  boost::asio::steady_timer timer_;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
