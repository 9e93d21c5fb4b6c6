// Notices a member that has a leader and delivers nothing, though events wait: its disk hangs, or entries do not reach
// it.
#pragma once

#include <functional>

#include "net/member/catch_up.hpp"
#include "net/member/next_tick.hpp"
#include "net/member/node_runtime.hpp"
#include "net/member/obstacles.hpp"

namespace tools {

class ProgressWatch {
 public:
  // `on_check` is called after each periodic check: a member can catch up without delivering anything.
  // REQUIRES: the others outlive this.
  ProgressWatch(boost::asio::io_context& io, const NodeRuntime& runtime, const Log& log, std::function<void()> on_check)
      : runtime_{runtime}, log_{log}, on_check_{std::move(on_check)}, timer_{io} {
    on_timer();
  }

  // Why the member is stalled; empty: it is not.
  [[nodiscard]] const std::string& problem() const { return problem_; }
  // Why the group could not count on this member if another one stopped now; empty: it could.
  [[nodiscard]] std::string not_ready_because() const {
    const core::Node& node = runtime_.engine.node();
    const core::ReplicatedLog& log = node.parts().log;
    if (node.parts().participation.divergence()) return divergence_of(node);
    if (node.parts().doubt.waits()) return wait_for_voters(node, runtime_.named);
    if (node.parts().sync.receiver().active()) return transfer_text();
    if (node.role() == core::Role::recovering) return "recovers its state from the other members";
    if (!log.voters().has_since(runtime_.self, log.delivered())) return "has no vote";
    return catch_up_.has_reached_goal(node, runtime_.delivered.last()) ? "" : "catches up with the leader";
  }
  [[nodiscard]] bool has_caught_up() const {
    return catch_up_.has_caught_up(runtime_.engine.node(), runtime_.delivered.last());
  }
  [[nodiscard]] core::Seq end() const { return known_end_of(runtime_.engine.node()); }
  // Within this time a group without faults moves on, and a leader that was replaced steps down.
  [[nodiscard]] core::Duration patience() const {
    const core::Timing& timing = runtime_.config.timing;
    return std::max({timing.election_timeout, timing.hold_timeout,
                     runtime_.engine.node().parts().peers.links().regular_bound() * 2});
  }

 private:
  [[nodiscard]] std::string transfer_text() const {
    const core::SnapshotReceiver& receiver = runtime_.engine.node().parts().sync.receiver();
    return "receives a snapshot, and has " + std::to_string(receiver.offset()) + " of " +
           std::to_string(receiver.total()) + " bytes";
  }

  void on_timer() {
    const core::Node& node = runtime_.engine.node();
    catch_up_.watch(node, runtime_.delivered.last());
    const core::Instant now = net::machine_time();
    const bool moved = std::exchange(delivered_, runtime_.delivered.last()) != runtime_.delivered.last();
    const bool waits = end() > delivered_ || !node.parts().events.empty();
    const std::uint64_t received = node.parts().sync.receiver().offset();
    if (const std::string lost = divergence_of(node); !lost.empty()) {
      if (std::exchange(problem_, lost) != lost) log_(lost);
    } else if (std::exchange(received_, received) < received && received > core::kPieceBytes) {
      since_ = now;
      if (std::exchange(problem_, transfer_text()).empty()) log_(problem_);
    } else if (moved || !waits) {
      since_ = now;
      if (!std::exchange(problem_, "").empty()) log_("delivers again");
    } else if (problem_.empty() && now - since_ > patience() && node.leader() != core::kNobody) {
      problem_ = "delivers nothing after event " + std::to_string(delivered_) +
                 ", though later ones wait; check its disk, and TCP between the members";
      log_(problem_);
    }
    on_check_();
    timer_.expires_at(next_tick(std::chrono::milliseconds(100)));
    timer_.async_wait(lifetime_.guard([this](boost::system::error_code error) {
      if (!error) on_timer();
    }));
  }

  const NodeRuntime& runtime_;
  const Log& log_;
  std::function<void()> on_check_;
  core::Seq delivered_ = 0;
  std::uint64_t received_ = 0;  // of a snapshot
  CatchUp catch_up_;
  core::Instant since_ = net::machine_time();
  std::string problem_;
  boost::asio::steady_timer timer_;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
