// Checks `progress`: while some quorum of voters is well (sim/check/well_quorum.hpp), each event that one of its
// members accepts is acknowledged (or rejected) within a bound, whatever happens to all others. Unlike `liveness`, it
// judges in the middle of faults.
//
// The bound has three parts:
//  - a second, and eight times a round trip and a sync in that quorum: an event may come just when the lead is handed
//    over;
//  - the repeats that the losses of its links can make necessary, with a chance of less than one in ten million;
//  - the time that its thinnest link needs for all that was accepted so far, four times over.
// The group gets more time when it needs another leader: when the leader, or a node that stands for election, fails or
// becomes slow, the quorum has `replacement time` first. But a node that has failed again and again lately, and not
// been well for long since, must not lead if there is one that has not failed: it buys no more time. A leader outside
// the quorum may stay if its links are slow or lossy, but carry the load: then they count, too.
//
// A node outside the quorum may claim once, and a leader with thin links stays for two election timeouts. Its time
// counts from the start of a load.
//
// A scenario that decides the fate of single messages is not judged: no bound follows from that.
#pragma once

#include <deque>
#include <optional>
#include <vector>

#include "sim/check/findings.hpp"
#include "sim/check/held_up_links.hpp"
#include "sim/check/history.hpp"
#include "sim/check/leadership.hpp"
#include "sim/check/names.hpp"
#include "sim/check/recent_failures.hpp"
#include "sim/check/time_limits.hpp"
#include "sim/check/well_quorum.hpp"

namespace sim {

class ProgressChecker {
 public:
  struct Sources {
    const Scenario& scenario;
    const Electorate& electorate;
    const Connectivity& connectivity;
    const Leadership& leadership;
    const History& history;
    Conditions& conditions;
    const HeldUpLinks& held_up;
  };
  // REQUIRES: everything given outlives it.
  ProgressChecker(const Sources& sources, Findings& findings);

  // Each of these comes after the sources know the record.
  void on_submit(const core::Record& record, EventIndex event);
  void on_decided(const core::Record& record, EventIndex event);  // ack, reject
  void on_role(const core::Record& record);
  void on_state(const core::Record& record);        // deliver, snapshot: the node may have caught up
  void on_disturbance(const core::Record& record);  // of nodes, links, disks or voters
  // What a link fault had delayed has arrived.
  void on_link_free(core::Instant at);
  void end(core::Instant at);

  // The well quorum; nobody if there is none. REQUIRES: the scenario expects `progress` or `acked_within`.
  [[nodiscard]] BitSet well_members() const { return quorum_ ? quorum_->members : BitSet{}; }

 private:
  // An event that was accepted at a node and is not decided there.
  struct Pending {
    EventIndex event = 0;
    core::Instant accepted;
    core::Instant from;  // from now on the bound counts: all that was accepted before it can have been sent
    std::uint64_t bytes = 0;
    std::vector<EventIndex> causes;  // undecided when it was accepted
  };
  struct Node {
    std::deque<Pending> pending;
    core::Instant member_since;  // of the well quorum, if it is in that, and has had time to repeat what was lost
    core::Seq must_have = 0;     // it lags until it has delivered up to here
    RecentFailures failures;
    EventIndex unfinished = 0;  // the last one that was not decided when the node crashed: later ones wait for it
    EventIndex unfinished_effect = 0;  // the last of those that waited for a cause: each new leader holds it back anew
    bool reachable = false;            // from the quorum
    core::Instant reachable_until;
    bool stands = false;        // leads or wants to
    bool claimed = false;       // since it was last in the quorum
    bool tried = false;         // has led since then
    core::Instant leads_since;  // when it last began to lead
  };

  [[nodiscard]] core::Instant causes_sent_by(const Pending& pending) const;
  void on_load(core::Instant at);
  void on_overtaken(Member by, core::Instant at, Duration time);
  void update(core::Instant at);
  [[nodiscard]] core::Instant relieved_by(Member leader, core::Instant at) const;
  BitSet on_reach(core::Instant at);
  void on_joined(Member member, core::Instant at);
  void on_cut_off(core::Instant at);
  void on_causes_lost(core::Instant at);
  void drop_decided(Member member);
  [[nodiscard]] bool has_lost_cause(const Pending& pending) const;
  [[nodiscard]] bool waits_for_lost(const Pending& pending, EventIndex before) const;
  [[nodiscard]] core::Instant bound_begins(const Node& node, const Pending& pending) const;
  void judge(Member member, const Pending& pending, core::Instant at);
  void give_time(core::Instant until);
  void hold(core::Instant at);
  [[nodiscard]] bool in_quorum(Member member) const { return quorum_ && quorum_->members.has(member); }
  [[nodiscard]] bool fails_often(Member member, core::Instant at) const;
  [[nodiscard]] bool is_distant_leader(Member member) const;
  [[nodiscard]] WellQuorum with_distant_leader() const;
  [[nodiscard]] BitSet candidates() const;

  Sources sources_;
  Findings* findings_;
  Names names_;
  WellQuorumFinder finder_;
  TimeLimits limits_;
  bool on_;  // otherwise the checker does nothing
  std::vector<Node> nodes_;
  std::optional<WellQuorum> quorum_;
  WellQuorum with_leader_;           // and as slow as the leader's links make it
  BitSet cut_off_;                   // members of the quorum that a leader outside it does not reach directly
  BitSet lost_;                      // events that wait for a cause that was accepted outside the quorum
  core::Seq delivered_ = 0;          // the highest number that any node has delivered
  std::uint64_t pending_bytes_ = 0;  // at all nodes
  core::Instant last_submit_;        // while a quorum was well
  core::Instant sent_by_;            // when all that was accepted so far can have been sent
  core::Instant given_until_;        // until then the group may need another leader
  core::Instant held_until_;         // until then events may wait for causes that were lost
};

}  // namespace sim
