// Checks `progress`: each event that a member of the well quorum (well_quorum.hpp) accepts is acknowledged or
// rejected within a bound. Unlike `liveness`, it judges in the middle of faults.
//
// The bound is a second. All time counts against it but that of the exemptions (exemptions.hpp). Before a
// record changes anything, the time up to it is judged; so no record can excuse what lies before it.
#pragma once

#include <vector>

#include "sim/hardware/network/planned_fates.hpp"
#include "sim/judge/deadlines/exempt_members.hpp"
#include "sim/judge/deadlines/unserved_clients.hpp"
#include "sim/judge/deadlines/waiting_events.hpp"
#include "sim/judge/verdict/findings.hpp"

namespace sim {

class ProgressChecker {
 public:
  // REQUIRES: everything given outlives it.
  ProgressChecker(const GroupFacts& sources, Findings& findings);

  // Comes before the sources know a record of this time.
  void advance(core::Instant at) {
    if (exempt_.valid_until() <= at) end_exemptions(at);
  }
  void before_disturbance(core::Instant at) { clients_.judge(at); }  // likewise: their ways are read from the sources
  // Each of these comes after the sources know the record.
  void on_submit(const core::Record& record, EventIndex event);
  void on_decided(const core::Record& record, EventIndex event);  // ack, reject
  void on_request(const core::Record& record);                    // of a client of a load; or its answer
  void on_role(const core::Record& record);
  void on_leader(const core::Record& record);
  void on_state(const core::Record& record);        // deliver, snapshot
  void on_disturbance(const core::Record& record);  // of nodes, links, disks or voters
  void on_send(const core::Record& record);
  // `ends`: of the links that hold up messages now. `arrived_late`: such a message has just arrived.
  void on_held_up(const BitSet& ends, bool arrived_late, core::Instant at);
  void end(core::Instant at);

  [[nodiscard]] bool needs_messages() const { return on_ && !fates_.empty(); }
  // It is kept up to date if the scenario expects `progress`, `stability` or `acked_within`.
  [[nodiscard]] const QuorumWatch& quorum() const { return quorum_; }
  // REQUIRES: end() was called.
  [[nodiscard]] const JudgedTime& times() const { return times_; }
  [[nodiscard]] std::vector<Excuse> excuses() const;  // REQUIRES: likewise

 private:
  struct Node {
    WaitingEvents events;
    core::Instant judged_until;
    bool waits_outside = false;  // it has events, but there is a well quorum without it
  };

  [[nodiscard]] std::string_view why_outside(Member member) const;
  void on_judged();
  void end_exemptions(core::Instant at);
  void judge_all(core::Instant until);
  void judge(Member member, core::Instant until);
  void report(Member member, const WaitingEvent& overdue, core::Instant at);
  void update_quorum(core::Instant at);
  void update_outsider(Member member, core::Instant at);
  [[nodiscard]] Volume waiting() const;
  [[nodiscard]] Allowances allowances_at(std::size_t member, Volume waiting) const;

  Findings* findings_;
  bool on_;  // otherwise the checker does nothing
  QuorumWatch quorum_;
  ElectionTimes elections_;
  ExemptMembers exempt_;
  UnservedClients clients_;
  PlannedFates fates_;
  std::vector<Node> nodes_;
  std::int64_t outsiders_ = 0;  // nodes with `waits_outside`
  core::Seq delivered_ = 0;     // the highest number that any node has delivered
  core::Instant judged_until_;
  core::Instant busy_until_;  // the links, with events for which no member waits
  JudgedTime times_{name_of(Invariant::progress)};
};

}  // namespace sim
