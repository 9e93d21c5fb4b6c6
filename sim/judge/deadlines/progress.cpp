#include "sim/judge/deadlines/progress.hpp"

#include <algorithm>
#include <utility>

#include "sim/judge/deadlines/stated_limits.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

using core::Instant;
using core::Kind;
using core::Record;

namespace {

std::string_view cause_of(Exemption exemption) {
  switch (exemption) {
    case Exemption::bad_link:
      return "delayed messages are still in transit";
    case Exemption::election:
      return "a leader is being elected";
    case Exemption::slow_node:
      return "the leader is slow";
    case Exemption::catching_up:
      return "a node catches up";
    case Exemption::lost_message:
      return "the scenario loses or delays messages that they need";
    case Exemption::lost_cause:
      return "their causes are not decided";
    case Exemption::transfer:
      return "links or disks are busy with earlier events";
    case Exemption::only_standbys:
      return "all well nodes are standbys, and relieve no slow leader";
    case Exemption::no_quorum:
    case Exemption::settling:
      break;
  }
  return "no quorum of healthy nodes is connected";
}

}  // namespace

ProgressChecker::ProgressChecker(const GroupFacts& sources, Findings& findings)
    : findings_{&findings},
      on_{(findings.judges(Invariant::progress) || findings.judges(Invariant::stability) ||
           sources.scenario.expect.acked_within) &&
          sources.scenario.group.quorum == core::Quorum::majority},
      quorum_{sources},
      elections_{quorum_},
      exempt_{quorum_, elections_},
      clients_{quorum_, exempt_, findings},
      fates_{sources.scenario.messages},
      nodes_(sources.scenario.group.size(), {{sources.history, sources.scenario.group.timing.hold_timeout}, {}}) {}

void ProgressChecker::on_submit(const Record& record, EventIndex event) {
  if (!on_) return;
  judge(record.node, record.at);
  if (quorum_.exists() && elections_.on_submit(record.at)) on_leader(record);
  ++times_.events;
  if (quorum_.sources().history.facts(event).is_copy) clients_.on_copy(record, event);
  WaitingEvent added;
  added.event = event;
  added.volume = Volume::of(record);
  added.allowed = allowances_at(record.node, waiting() + added.volume)({});
  if (quorum_.has(record.node)) times_.longest_allowed = std::max(times_.longest_allowed, added.allowed.sum());
  if (record.event != nullptr)
    for (const core::EventId& id : record.event->depends_on)
      if (const EventIndex cause = quorum_.sources().history.find(id); cause != 0) added.causes.push_back(cause);
  constexpr Duration kNegligible = Duration::ms(10);
  if (const Duration time = quorum_.limits().of_transfer(quorum_.speed(), added.volume); time > kNegligible) {
    judge_all(record.at);
    // At its own node it takes no place from earlier events, and can only be in the way of their first repeats.
    const Instant own = record.at - added.allowed.bound - added.allowed.repeats;
    for (std::size_t i = 0; i < nodes_.size(); ++i)
      nodes_[i].events.on_overtaken(time, i == record.node ? own : Instant{});
  }
  nodes_[record.node].events.add(std::move(added));
  update_outsider(record.node, record.at);
}

void ProgressChecker::on_decided(const Record& record, EventIndex event) {
  if (!on_) return;
  judge(record.node, record.at);
  clients_.on_decided(record.node, event, record.at);
  if (nodes_[record.node].events.remove(event) && quorum_.has(record.node) && !exempt_.of(record.node)) on_judged();
  update_outsider(record.node, record.at);
}

void ProgressChecker::on_request(const Record& record) {
  if (on_) clients_.on_request(record);
}

void ProgressChecker::on_role(const Record& record) {
  if (!on_) return;
  judge_all(record.at);
  elections_.on_role(record);
  if (quorum_.on_role(record)) update_quorum(record.at);
  if (record.role == core::Role::leader) {
    exempt_.on_new_leader(record.at);
    const Volume all = waiting();
    for (std::size_t i = 0; i < nodes_.size(); ++i) nodes_[i].events.on_new_leader(allowances_at(i, all));
  }
  exempt_.refresh(record.at);
}

void ProgressChecker::on_leader(const Record& record) {
  if (!on_) return;
  judge_all(record.at);
  exempt_.refresh(record.at);
}

void ProgressChecker::on_state(const Record& record) {
  if (!on_) return;
  if (record.kind == Kind::snapshot) {
    judge(record.node, record.at);
    nodes_[record.node].events.remove_decided(record.node);
    clients_.on_copies_gone(record.node, record.at);
    update_outsider(record.node, record.at);
  }
  if (exempt_.on_state(record.node)) on_leader(record);
  if (record.seq <= delivered_) return;
  delivered_ = record.seq;
  // A quorum has it. Links may still be busy with its repeats, and with its way to the other members.
  const Duration spreading = quorum_.limits().of_transfer(quorum_.speed(), Volume::of(record));
  const Duration most = std::max(spreading, quorum_.limits().of_transfer(quorum_.speed(), TimeLimits::kWindow));
  busy_until_ = std::max(busy_until_, std::min(std::max(busy_until_, record.at) + spreading, record.at + most));
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    if (!nodes_[i].events.lacks_cause()) continue;
    judge(static_cast<Member>(i), record.at);
    nodes_[i].events.check_causes();
  }
}

void ProgressChecker::on_disturbance(const Record& record) {
  if (!on_) return;
  judge_all(record.at);
  if (record.kind == Kind::crash) {
    nodes_[record.node].events.on_crash();
    clients_.on_copies_gone(record.node, record.at);
  }
  update_quorum(record.at);
  exempt_.refresh(record.at);
}

// A message that comes later than its link would bring it is as good as lost.
void ProgressChecker::on_send(const Record& record) {
  if (!needs_messages()) return;
  const core::Link link{record.node, record.peer};
  const PlannedFate* fate = fates_.next(link, record.type);
  if (fate == nullptr) return;
  if (!fate->drop && (fate->at == Instant::never() || fate->at <= record.at + quorum_.speed().pace)) return;
  judge_all(record.at);
  elections_.allow_election(record.at);
  exempt_.on_lost(link, record.type, record.at);
  exempt_.refresh(record.at);
}

void ProgressChecker::on_held_up(const BitSet& ends, bool arrived_late, Instant at) {
  if (!on_) return;
  judge_all(at);
  if (arrived_late) elections_.allow_election(at);
  exempt_.on_held_up(ends);
  exempt_.refresh(at);
}

void ProgressChecker::end(Instant at) {
  advance(at);
  judge_all(at);
  times_.total = at - Instant{};
}

std::vector<Excuse> ProgressChecker::excuses() const {
  std::vector<Excuse> all;
  for (Member member = 0; member < nodes_.size(); ++member) {
    if (nodes_[member].events.empty()) continue;
    if (!quorum_.has(member)) {
      all.push_back({member, Exemption::no_quorum, why_outside(member)});
    } else if (const auto exemption = exempt_.of(member) ? exempt_.of(member) : nodes_[member].events.exemption()) {
      all.push_back({member, *exemption, cause_of(*exemption)});
    }
  }
  return all;
}

std::string_view ProgressChecker::why_outside(Member member) const {
  const GroupFacts& sources = quorum_.sources();
  if (!quorum_.exists() && quorum_.members_under_any_load().count() > 0)
    return "the load takes over a quarter of the bandwidth";
  if (!quorum_.exists()) return cause_of(Exemption::no_quorum);
  if (!sources.connectivity.live(member)) return "the node is paused, or its disk hangs";
  if (!quorum_.reaches(member)) return "the node is cut off from the quorum";
  const auto is_troubled = [&](std::size_t other) {
    return sources.conditions.is_troubled(member, static_cast<Member>(other));
  };
  if (quorum_.members().any(is_troubled)) return "an item of `messages` troubles a link of the node";
  return "the node's links, disk, clock or state keep it out of the well quorum";
}

void ProgressChecker::on_judged() {
  findings_->exercised(Invariant::progress);
  ++times_.events_judged;
}

void ProgressChecker::end_exemptions(Instant at) {
  for (Instant end = exempt_.valid_until(); end <= at; end = exempt_.valid_until()) {
    judge_all(end);
    exempt_.refresh(end);
  }
}

void ProgressChecker::judge_all(Instant until) {
  const Duration time = until - std::exchange(judged_until_, until);
  if (time == Duration{}) return;
  clients_.judge(until);
  if (!quorum_.exists()) times_.book(Exemption::no_quorum, time);
  if (!quorum_.exists() && quorum_.members_under_any_load().count() > 0) times_.overloaded = times_.overloaded + time;
  for (std::size_t i = 0; i < nodes_.size(); ++i) judge(static_cast<Member>(i), until);
}

void ProgressChecker::judge(Member member, Instant until) {
  Node& node = nodes_[member];
  const Duration time = until - std::exchange(node.judged_until, until);
  const std::int64_t members = quorum_.size() + outsiders_;
  if (!node.events.empty()) times_.waited = times_.waited + time;
  if (node.waits_outside) times_.book(Exemption::no_quorum, time / members);
  if (!quorum_.has(member)) return;
  if (const auto exemption = exempt_.of(member)) return times_.book(*exemption, time / members);
  node.events.run(time, times_, members);
  if (const WaitingEvent* overdue = node.events.take_overdue()) report(member, *overdue, until);
}

void ProgressChecker::report(Member member, const WaitingEvent& overdue, Instant at) {
  on_judged();
  findings_->violated(Invariant::progress, at, [&] {
    const Names names{quorum_.sources().scenario.group};
    const EventFacts& event = quorum_.sources().history.facts(overdue.event);
    const Duration exempt = at - event.submitted - nodes_[member].events.waited(overdue);
    return names.of(event.id) + ", accepted at " + names.of(member) + " at " + in_seconds(event.submitted) +
           ", was not acknowledged before " + in_seconds(at) + ", though " + names.of(quorum_.members()) +
           " were well; with a round trip and a sync of " + in_seconds(quorum_.speed().pace) + " it takes at most " +
           in_seconds(overdue.allowed.sum()) +
           (exempt > Duration{} ? ", and " + in_seconds(exempt) + " of its wait were exempt" : "") +
           limit_of_pace(quorum_.speed(), quorum_.sources().conditions);
  });
}

void ProgressChecker::update_quorum(Instant at) {
  const QuorumChange change = quorum_.update();
  elections_.on_change(change, at);
  exempt_.on_change(change, at);
  Volume stranded;  // what nodes that are gone may have left with the others
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    if (!quorum_.reaches(static_cast<Member>(i))) stranded = stranded + nodes_[i].events.sent_ahead();
  busy_until_ = std::max(busy_until_, at + quorum_.limits().of_transfer(quorum_.speed(), stranded));
  const Volume all = waiting();
  quorum_.members().each([&](std::size_t i) { nodes_[i].events.on_new_quorum(allowances_at(i, all)); });
  for (std::size_t i = 0; i < nodes_.size(); ++i) update_outsider(static_cast<Member>(i), at);
}

// Events outside the well quorum have no deadline, so the time for which they wait must not count as judged.
void ProgressChecker::update_outsider(Member member, Instant at) {
  Node& node = nodes_[member];
  const bool waits = quorum_.exists() && !quorum_.has(member) && !node.events.empty();
  if (waits == node.waits_outside) return;
  judge_all(at);
  node.waits_outside = waits;
  outsiders_ += waits ? 1 : -1;
}

// At all nodes that can send their events to the quorum.
Volume ProgressChecker::waiting() const {
  Volume all;
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    if (quorum_.reaches(static_cast<Member>(i))) all = all + nodes_[i].events.volume();
  return all;
}

// Ahead of an event are all that wait anywhere, and the entries that its own node has yet to deliver.
Allowances ProgressChecker::allowances_at(std::size_t member, Volume waiting) const {
  const History& history = quorum_.sources().history;
  if (!quorum_.reaches(static_cast<Member>(member))) waiting = waiting + nodes_[member].events.volume();
  const Volume ahead = waiting + history.backlog().from(history.next(static_cast<Member>(member)));
  return {quorum_.limits(), quorum_.speed(), ahead, busy_until_ - nodes_[member].judged_until};
}

}  // namespace sim
