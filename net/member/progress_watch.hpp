// Watches the progress of a live member (core::Progress), and tells it in words.
#pragma once

#include <functional>

#include "core/client/progress.hpp"
#include "net/member/next_tick.hpp"
#include "net/member/node_runtime.hpp"
#include "net/member/obstacles.hpp"

namespace tools {

class ProgressWatch {
 public:
  // `on_check` is called after each periodic check: a member can catch up without delivering anything.
  // REQUIRES: the others outlive this.
  ProgressWatch(boost::asio::io_context& io, const NodeRuntime& runtime, const Log& log, std::function<void()> on_check)
      : runtime_{runtime},
        log_{log},
        on_check_{std::move(on_check)},
        progress_{runtime.engine.node(), runtime.self, runtime.config.timing},
        timer_{io} {
    on_timer();
  }

  // Why the member is stalled; empty: it is not.
  [[nodiscard]] const std::string& problem() const { return problem_; }
  // Why the group could not count on this member if another one stopped now; empty: it could.
  [[nodiscard]] std::string not_ready_because() const {
    const core::Node& node = runtime_.engine.node();
    switch (progress_.lack(runtime_.delivered.last())) {
      case Lack::diverged:
        return divergence_of(node);
      case Lack::other_voters:
        return wait_for_voters(node, runtime_.named);
      case Lack::snapshot:
        return transfer_text();
      case Lack::state:
        return "recovers its state from the other members";
      case Lack::vote:
        return "has no vote";
      case Lack::entries:
        return "catches up with the leader";
      case Lack::none:
        break;
    }
    return "";
  }
  [[nodiscard]] bool has_caught_up() const { return progress_.has_caught_up(runtime_.delivered.last()); }
  [[nodiscard]] core::Seq end() const { return core::known_end_of(runtime_.engine.node()); }
  [[nodiscard]] core::Duration patience() const { return progress_.patience(); }
  [[nodiscard]] core::Instant last_purposeful_wait() const { return progress_.last_purposeful_wait(); }

 private:
  using Lack = core::Progress::Lack;
  using Stall = core::Progress::Stall;

  [[nodiscard]] std::string transfer_text() const {
    const core::SnapshotReceiver& receiver = runtime_.engine.node().parts().sync.receiver();
    return "receives a snapshot, and has " + std::to_string(receiver.offset()) + " of " +
           std::to_string(receiver.total()) + " bytes";
  }

  [[nodiscard]] std::string stall_text() const {
    switch (progress_.stall()) {
      case Stall::diverged:
        return divergence_of(runtime_.engine.node());
      case Stall::transfer:
        return runtime_.engine.node().parts().sync.receiver().active() ? transfer_text() : problem_;
      case Stall::waiting:
        return "delivers nothing after event " + std::to_string(runtime_.delivered.last()) +
               ", though later ones wait; check its disk, and TCP between the members";
      case Stall::own_events:
        return "delivers the events of others, but its own are not ordered; check its links to the other members";
      case Stall::none:
        break;
    }
    return "";
  }

  void on_timer() {
    const Stall before = progress_.stall();
    progress_.watch(net::machine_time(), runtime_.delivered.last());
    problem_ = stall_text();
    if (progress_.stall() != before) log_(problem_.empty() ? "delivers again" : problem_);
    on_check_();
    timer_.expires_at(next_tick(std::chrono::milliseconds(core::Progress::kInterval.ns / 1'000'000)));
    timer_.async_wait(lifetime_.guard([this](boost::system::error_code error) {
      if (!error) on_timer();
    }));
  }

  const NodeRuntime& runtime_;
  const Log& log_;
  std::function<void()> on_check_;
  core::Progress progress_;
  std::string problem_;
  boost::asio::steady_timer timer_;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
