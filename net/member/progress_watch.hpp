// Notices a member that has a leader and delivers nothing, though events wait: its disk hangs, or entries do not reach
// it.
#pragma once

#include <functional>

#include "net/member/next_tick.hpp"
#include "net/member/node_runtime.hpp"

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
    if (node.parts().sync.receiver().active()) return transfer_text();
    if (node.role() == core::Role::recovering) return "recovers its state from the other members";
    if (!log.voters().has_since(runtime_.self, log.delivered())) return "has no vote";
    return has_reached_goal() ? "" : "catches up with the leader";
  }
  // It has had the group's state at some time since its start, and since it last needed a snapshot.
  [[nodiscard]] bool has_caught_up() const {
    const core::Node& node = runtime_.engine.node();
    if (node.parts().sync.receiver().active() || node.role() == core::Role::recovering) return false;
    return caught_up_ || has_reached_goal();
  }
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
  [[nodiscard]] std::string transfer_text() const {
    const core::SnapshotReceiver& receiver = runtime_.engine.node().parts().sync.receiver();
    return "receives a snapshot, and has " + std::to_string(receiver.offset()) + " of " +
           std::to_string(receiver.total()) + " bytes";
  }
  // Under load the end moves on, so it is enough to have reached an earlier one.
  [[nodiscard]] bool has_reached_goal() const {
    const core::Node& node = runtime_.engine.node();
    const bool compared = node.role() == core::Role::leader || node.parts().sync.matched() > 0;
    return compared && runtime_.delivered.last() >= std::min(goal_.value_or(end()), end());
  }
  void watch_catching_up() {
    const core::Node& node = runtime_.engine.node();
    if (node.leader() == core::kNobody || node.parts().sync.receiver().active())
      goal_.reset();
    else if (!goal_ && (node.role() == core::Role::leader || node.parts().sync.matched() > 0))
      goal_ = end();
    caught_up_ = has_caught_up();
  }

  void on_timer() {
    watch_catching_up();
    const core::Node& node = runtime_.engine.node();
    const core::Instant now = net::machine_time();
    const bool moved = std::exchange(delivered_, runtime_.delivered.last()) != runtime_.delivered.last();
    const bool waits = end() > delivered_ || !node.parts().events.empty();
    const std::uint64_t received = node.parts().sync.receiver().offset();
    if (std::exchange(received_, received) < received && received > core::kPieceBytes) {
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
  std::uint64_t received_ = 0;     // of a snapshot
  std::optional<core::Seq> goal_;  // the end of the log when this member began to follow
  bool caught_up_ = false;
  core::Instant since_ = net::machine_time();
  std::string problem_;
  boost::asio::steady_timer timer_;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
