// Checks what must hold when the group has not been disturbed for a while: `liveness` and `bully`. Also measures the
// time without a leader.
//
// A disturbance is a fault, a crash, a restart, a change of the voters and the like. A period between two disturbances
// counts as settled when the scenario's `expect.settle` has passed, unless link faults trouble a majority or some links
// are open in one direction only. Only settled periods are judged, and nothing after the group has halted by design. A
// connected majority must keep three rules, none of which asks why the lead has moved:
//  - It is never without a leader for longer than one election, or than `expect.settle` on poor links or disks.
//    `stability` counts the shorter gaps.
//  - Its members deliver each event in time, or at least work off their backlog. A troubled minority
//    (troubled_members.hpp) is left out. This rule also holds where only some links are closed.
//  - If all links and disks are good, the highest member needs at most `expect.settle` to take over.
// All other time is booked to an exemption (exemptions.hpp).
#pragma once

#include <vector>

#include "sim/judge/deadlines/fitness.hpp"
#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

// REQUIRES: everything given outlives it.
class LivenessChecker {
 public:
  LivenessChecker(const GroupFacts& sources, Fitness& fitness, Findings& findings);

  // A disturbance comes. To be called before the sources know it: judges the period that it ends.
  void end_period(core::Instant at);
  // To be called when the sources know the disturbance.
  void begin_period(core::Instant at);
  // A node began or ceased to lead, or a component became a majority, without a disturbance.
  void leadership_changed(core::Instant at);
  // Books the time up to now. To be called when a link begins or ceases to hold up messages.
  void book_time(core::Instant at);
  // The node is about to decide an event that was submitted then, which may be too late.
  void before_decision(core::Member node, core::Instant submitted, core::Instant at);
  void end(core::Instant at);

  // The instant `at`, which must be the present one, lies in a settled period.
  [[nodiscard]] bool settled(core::Instant at) const { return at > settled_from() && !has_bad_link(); }
  // And no member is troubled.
  [[nodiscard]] bool all_settled(core::Instant at) const { return settled(at) && !any_troubled(); }
  // The links keep the present from being settled, however long ago the last disturbance is.
  [[nodiscard]] bool has_bad_link() const;
  // Nothing is missing that a settled period would demand.
  [[nodiscard]] bool at_rest() const;
  [[nodiscard]] core::Instant settled_from() const {
    return disturbed_ + restart_wait_ + sources_.scenario.expect.settle;
  }
  [[nodiscard]] bool any_settled() const { return any_settled_; }
  [[nodiscard]] bool ended_settled() const { return ended_settled_; }  // REQUIRES: end() was called
  [[nodiscard]] bool any_majority() const { return any_majority_; }    // a connected majority existed at some time
  // The times when a connected majority had no leader. REQUIRES: end() was called.
  [[nodiscard]] const std::vector<Span>& leaderless() const { return spans_; }
  [[nodiscard]] const std::vector<Span>& without_quorum() const { return without_quorum_; }  // likewise
  // The length of the longest of them, and when it began.
  [[nodiscard]] Duration longest_leaderless() const { return longest_; }
  // Likewise, in a run that goes on.
  [[nodiscard]] Duration longest_leaderless(core::Instant now) const {
    return std::max(longest_, leaderless_ ? now - leaderless_since_ : Duration{});
  }
  [[nodiscard]] core::Instant longest_from() const { return longest_from_; }
  // Of `liveness` or `bully`. REQUIRES: end() was called.
  [[nodiscard]] const JudgedTime& times(Invariant of) const {
    return of == Invariant::bully ? bully_times_ : liveness_times_;
  }

 private:
  struct Tenure {  // the leader of a component, and since when it has led in this period
    core::Member leader = core::kNobody;
    core::Instant since;
    core::Instant moved = since;        // a member decided an event that had waited long
    core::Instant term_began = since;   // the last term, even if nobody leads now
    core::Instant highest_led = since;  // for the last time, or else the start of the period
  };

  [[nodiscard]] bool is_at_rest(const Component& component, const Tenure& tenure) const;
  [[nodiscard]] bool any_troubled() const { return fitness_.troubled().count() > 0; }
  [[nodiscard]] bool must_relay(core::Instant at) const;
  [[nodiscard]] Duration time_to_relay() const;
  void end_tenure(const Component& component, const Tenure& tenure, core::Instant until);
  [[nodiscard]] bool has_only_standbys(const Component& component, const BitSet& healthy) const;
  void check_gap(const Component& component, const Tenure& gap, Span judged);
  void check_bully(const Component& component, const Tenure& tenure, Span judged);
  void check_deliveries(const Component& component, const Tenure& tenure, core::Instant until);
  void report_overdue(core::Member node, const std::vector<EventIndex>& open, core::Instant until);
  void set_leaderless(bool leaderless, core::Instant at);
  void set_quorum(bool exists, core::Instant at);
  [[nodiscard]] std::string since_disturbance() const;

  const GroupFacts& sources_;
  Fitness& fitness_;
  Findings* findings_;
  Names names_;
  bool overloads_tcp_;

  core::Instant disturbed_;      // the last disturbance
  Duration restart_wait_;        // for missing voters, from then on
  std::vector<Tenure> tenures_;  // by component, as in connectivity_->components()
  bool any_settled_ = false, any_majority_ = false, ended_settled_ = false;
  std::vector<Span> spans_, without_quorum_;
  std::optional<core::Instant> quorum_lost_;
  bool leaderless_ = false;
  core::Instant leaderless_since_, longest_from_;
  Duration longest_;
  JudgedTime liveness_times_{name_of(Invariant::liveness)}, bully_times_{name_of(Invariant::bully)};
  core::Instant booked_until_;
  std::optional<Exemption> exempt_;  // since then, whether the group has settled or not
};

}  // namespace sim
