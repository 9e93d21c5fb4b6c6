// Where the lead should be. Placement answers three questions: may this node lead, should it challenge the leader, and
// should it yield? Safety depends on none of the answers. See core/placement/README.md.
#pragma once

#include "core/group/placement_policy.hpp"
#include "core/placement/lag_rule.hpp"
#include "core/placement/reserve.hpp"
#include "core/placement/takeover_backoff.hpp"

namespace core {

class Placement {
 public:
  Placement(PlacementPolicy policy, Duration backoff);

  // May this node lead? If there is a reason, it is reserved, and leads only if no other node would.
  [[nodiscard]] Reason why_reserved(Role role) const;
  // Should it claim beside the leader? To be asked once after each heartbeat.
  Reason why_challenge(const Context& c, const Situation& now);
  // Should it give up the leader that it trusts, which may be itself, for this claim?
  [[nodiscard]] Reason why_yield(const Situation& now, Member claimant, Epoch claimed) const;
  // Should it step down as the leader, although nobody claims?
  [[nodiscard]] Reason why_step_down(const Electorate& group) const;

  // What the answers rest on.
  void before_heartbeat(const Context& c, const Situation& now, Duration disk_delay);
  void after_heartbeat(const Context& c, Role role) const;
  void on_message_of_leader(const Message& message);
  void on_probe_ack(const Context& c, Member from, const ProbeAck& ack);
  [[nodiscard]] Reserve& reserve() { return reserve_; }
  [[nodiscard]] TakeoverBackoff& backoff() { return backoff_; }
  [[nodiscard]] const TakeoverBackoff& backoff() const { return backoff_; }
  [[nodiscard]] const LagRule& lag() const { return lag_; }

  static void fields(auto& m, auto&& visit) {
    visit("reserve", m.reserve_);
    visit("backoff", m.backoff_);
    visit("in_line", m.in_line_);
  }

 private:
  [[nodiscard]] Reason ground_for_challenge(const Context& c, const Situation& now) const;
  [[nodiscard]] int nodes_ahead(const Situation& now) const;
  void log_reservation(const Context& c, Reason reason);

  PlacementPolicy policy_;
  Reason logged_ = Reason::none;
  Reserve reserve_;
  TakeoverBackoff backoff_;
  LagRule lag_;      // by_rank: it gets no heartbeats, and so finds nothing
  int in_line_ = 0;  // heartbeats at which this node could have challenged the leader
};

}  // namespace core
