#include "sim/check/progress.hpp"

#include <algorithm>
#include <utility>

#include "core/base/backoff.hpp"

namespace sim {

using core::Instant;
using core::Kind;
using core::kNobody;
using core::Member;
using core::Record;

namespace {

bool undecided(const EventFacts& event) {
  return event.seq == 0 && event.rejected_by == 0;
}

bool linked(const Connectivity& connectivity, Member a, Member b) {
  return connectivity.open({a, b}) && connectivity.open({b, a});
}

// Its process runs and has a link to one of the others.
bool reaches_any(const Connectivity& connectivity, Member member, const BitSet& others) {
  return connectivity.runs(member) &&
         others.any([&](std::size_t other) { return linked(connectivity, member, static_cast<Member>(other)); });
}

}  // namespace

ProgressChecker::ProgressChecker(const Sources& sources, Findings& findings)
    : sources_{sources},
      findings_{&findings},
      names_{sources.scenario.group},
      finder_{{sources.scenario, sources.electorate, sources.connectivity, sources.conditions}},
      limits_{sources.scenario, sources.connectivity, sources.conditions},
      on_{(findings.judges(Invariant::progress) || sources.scenario.expect.acked_within) &&
          sources.scenario.group.quorum == core::Quorum::majority},
      nodes_(sources.scenario.group.size()) {}

void ProgressChecker::on_submit(const Record& record, EventIndex event) {
  if (!on_) return;
  if (quorum_) on_load(record.at);
  Pending pending{.event = event, .accepted = record.at, .from = {}, .bytes = kEventOverhead, .causes = {}};
  if (record.event != nullptr) {
    pending.bytes += record.event->payload.size();
    for (const core::EventId& id : record.event->depends_on)
      if (const EventIndex cause = sources_.history.find(id); cause != 0 && undecided(sources_.history.facts(cause)))
        pending.causes.push_back(cause);
  }
  pending_bytes_ += pending.bytes;
  const Duration time = limits_.of_transfer(with_leader_, pending.bytes);
  sent_by_ = std::max(sent_by_, record.at) + time;
  pending.from = std::max(sent_by_, causes_sent_by(pending));
  pending.from = std::max(pending.from, record.at + limits_.of_transfer(with_leader_, pending_bytes_));
  if (quorum_ && time > Duration::ms(10)) on_overtaken(record.node, record.at, time);
  std::deque<Pending>& others = nodes_[record.node].pending;
  if (waits_for_lost(pending, others.empty() ? nodes_[record.node].unfinished : others.back().event)) {
    lost_.insert(event);
    hold(record.at);
  }
  others.push_back(std::move(pending));
}

// That its links are too thin for a load, a leader cannot notice before the load begins.
void ProgressChecker::on_load(Instant at) {
  const Duration now = at - Instant{}, before = std::exchange(last_submit_, at) - Instant{};
  const auto begins = [&](const SubmitLoad& load) { return before < load.start && load.start <= now; };
  if (std::ranges::none_of(sources_.scenario.workload, begins)) return;
  const Member leader = sources_.leadership.of_all(sources_.connectivity);
  if (leader == kNobody || !is_distant_leader(leader)) return;
  quorum_->members.each([&](std::size_t member) {
    if (sources_.conditions.between(leader, static_cast<Member>(member)).bits_per_second <
        finder_.load_bits_per_second())
      give_time(relieved_by(leader, at));
  });
}

// A cause may have been accepted at a node that has only just joined the quorum.
Instant ProgressChecker::causes_sent_by(const Pending& pending) const {
  Instant latest;
  for (const EventIndex cause : pending.causes) {
    const Member by = sources_.history.facts(cause).by;
    if (by >= nodes_.size()) continue;
    const Node& node = nodes_[by];
    latest = std::max(latest, node.member_since);
    for (const Pending& other : node.pending)
      if (other.event == cause) latest = std::max(latest, other.from);
  }
  return latest;
}

// An event that comes a little later may get its place in the order first. At another node, so may one that comes while
// the earlier one still waits for a leader or for its repeat.
void ProgressChecker::on_overtaken(Member by, Instant at, Duration time) {
  const Duration window = limits_.of_event(with_leader_);
  for (Node& node : nodes_) {
    for (Pending& pending : node.pending) {
      const Instant from = &node == &nodes_[by] ? pending.from : bound_begins(node, pending);
      if (at <= from + window) pending.from = from + time;
    }
  }
}

Instant ProgressChecker::bound_begins(const Node& node, const Pending& pending) const {
  return std::max({pending.from, node.member_since, given_until_, held_until_});
}

void ProgressChecker::on_decided(const Record& record, EventIndex event) {
  if (!on_) return;
  std::deque<Pending>& pending = nodes_[record.node].pending;
  const auto found = std::find_if(pending.begin(), pending.end(), [&](const Pending& p) { return p.event == event; });
  if (found == pending.end()) return;
  if (in_quorum(record.node)) {
    findings_->exercised(Invariant::progress);
    judge(record.node, *found, record.at);
  }
  pending_bytes_ -= found->bytes;
  pending.erase(found);
}

void ProgressChecker::judge(Member member, const Pending& pending, Instant at) {
  Node& node = nodes_[member];
  const Instant from = bound_begins(node, pending);
  if (at <= from + limits_.of_event(with_leader_) || !sources_.scenario.messages.empty() || sources_.held_up.any())
    return;
  findings_->violated(Invariant::progress, at, [&] {
    const EventFacts& event = sources_.history.facts(pending.event);
    return names_.of(event.id) + ", accepted at " + names_.of(member) + " at " + in_seconds(pending.accepted) +
           ", was not acknowledged before " + in_seconds(at) + ", though " + names_.of(quorum_->members) +
           " were well; with a round trip and a sync of " + in_seconds(with_leader_.pace) + " it takes at most " +
           in_seconds(limits_.of_event(with_leader_)) +
           (from > pending.accepted ? " from " + in_seconds(from) + " on" : "");
  });
  node.member_since = at;  // one violation for each time without progress
}

void ProgressChecker::on_role(const Record& record) {
  if (!on_) return;
  const bool distant = is_distant_leader(record.node);
  Node& node = nodes_[record.node];
  // The candidate has not noticed yet that it is cut off. Its claim makes the leader step down, but cannot succeed.
  if (record.role == core::Role::claiming && quorum_ && !in_quorum(record.node) && !node.reachable &&
      record.at < node.reachable_until + sources_.conditions.longest_suspicion_timeout())
    give_time(record.at + limits_.of_replacement(record.node));
  // One that has only just become slow, or returns and is eager, may claim once before it notices.
  if (record.role == core::Role::claiming && quorum_ && !in_quorum(record.node) && !std::exchange(node.claimed, true))
    give_time(record.at + limits_.of_replacement(record.node));
  if (record.role == core::Role::leader) node.leads_since = record.at;
  // Whether its links are good enough shows only when it leads.
  if (record.role == core::Role::leader && quorum_ && !in_quorum(record.node) && !std::exchange(node.tried, true))
    give_time(relieved_by(record.node, record.at));
  nodes_[record.node].stands =
      record.role == core::Role::leader || record.role == core::Role::claiming || record.role == core::Role::electing;
  if (record.role == core::Role::leader && quorum_) on_causes_lost(record.at);  // it holds them back anew
  if (record.role == core::Role::leader || distant != is_distant_leader(record.node)) update(record.at);
}

void ProgressChecker::on_state(const Record& record) {
  if (!on_) return;
  delivered_ = std::max(delivered_, record.seq);
  Node& node = nodes_[record.node];
  if (record.kind == Kind::snapshot) drop_decided(record.node);
  if (node.must_have == 0 || sources_.history.next(record.node) <= node.must_have) return;
  node.must_have = 0;
  update(record.at);
}

// A node acknowledges what it delivers. For events in a received snapshot no `ack` is recorded.
void ProgressChecker::drop_decided(Member member) {
  std::erase_if(nodes_[member].pending, [&](const Pending& pending) {
    if (!sources_.history.decided(member, pending.event)) return false;
    pending_bytes_ -= pending.bytes;
    return true;
  });
}

void ProgressChecker::on_disturbance(const Record& record) {
  if (!on_) return;
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    if (!in_quorum(static_cast<Member>(i)))
      nodes_[i].must_have = sources_.history.next(static_cast<Member>(i)) <= delivered_ ? delivered_ : 0;
  update(record.at);
  if (record.kind != Kind::crash) return;
  for (const Pending& pending : nodes_[record.node].pending) {
    pending_bytes_ -= pending.bytes;
    lost_.insert(pending.event);  // or it comes much later
    if (!pending.causes.empty()) nodes_[record.node].unfinished_effect = pending.event;
  }
  if (!nodes_[record.node].pending.empty())
    nodes_[record.node].unfinished = std::exchange(nodes_[record.node].pending, {}).back().event;
  if (quorum_) on_causes_lost(record.at);
}

// A group without a leader may have been waiting for this link: it needs an election first.
void ProgressChecker::on_link_free(Instant at) {
  if (!on_ || !quorum_) return;
  const bool led = sources_.leadership.of_all(sources_.connectivity) != kNobody;
  give_time(led ? at : at + limits_.of_replacement(kNobody));
}

void ProgressChecker::end(Instant at) {
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    if (in_quorum(static_cast<Member>(i)) && !nodes_[i].pending.empty())
      judge(static_cast<Member>(i), nodes_[i].pending.front(), at);
}

BitSet ProgressChecker::candidates() const {
  BitSet all;
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    if (nodes_[i].must_have == 0) all.insert(i);
  return all;
}

void ProgressChecker::update(Instant at) {
  std::optional<WellQuorum> found;
  if (!sources_.electorate.halted())
    found = finder_.find(candidates(), sources_.leadership.of_all(sources_.connectivity));
  const std::optional<WellQuorum> old = quorum_;
  const BitSet back = quorum_ ? on_reach(at) : BitSet{};
  const BitSet left = old ? (found ? old->members.minus(found->members) : old->members) : BitSet{};
  const BitSet joined = found ? (old ? found->members.minus(old->members) : found->members) : BitSet{};
  left.each([&](std::size_t i) {
    if (!nodes_[i].pending.empty()) judge(static_cast<Member>(i), nodes_[i].pending.front(), at);
    nodes_[i].failures.on_failure(at);
  });
  quorum_ = found;
  if (!old && quorum_) on_reach(at);  // so far nobody was asked who can be reached
  const WellQuorum before = std::exchange(with_leader_, quorum_ ? with_distant_leader() : WellQuorum{});
  joined.each([&](std::size_t member) { on_joined(static_cast<Member>(member), at); });
  if (!quorum_) return;
  on_cut_off(at);
  if (!old) give_time(at + limits_.of_replacement(kNobody));
  // A leader outside the quorum is too slow. It leads because there was no better one, or because it was silent only
  // briefly.
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    if (const auto member = static_cast<Member>(i); nodes_[i].stands && !in_quorum(member))
      if (!old || (back.has(i) && !fails_often(member, at))) give_time(relieved_by(member, at));
  // What is on its way travels as before.
  if (old && (limits_.of_event(with_leader_) != limits_.of_event(before) ||
              with_leader_.bits_per_second != before.bits_per_second))
    give_time(at + limits_.of_event(before));
  left.each([&](std::size_t i) {
    const auto member = static_cast<Member>(i);
    if (nodes_[i].stands && !fails_often(member, at)) give_time(relieved_by(member, at));
  });
  if (!old || left.count() > 0) on_causes_lost(at);
}

// The leader has failed, or is too slow for the load. One with thin links may stay for two election timeouts first.
Instant ProgressChecker::relieved_by(Member leader, Instant at) const {
  const bool works = reaches_any(sources_.connectivity, leader, quorum_->members) && sources_.connectivity.live(leader);
  const Instant earliest = nodes_[leader].leads_since + sources_.scenario.group.timing.election_timeout * 2;
  return (works ? std::max(at, earliest) : at) + limits_.of_replacement(leader);
}

// A leader that was merely slow may fail altogether. Returns the nodes that can be reached again.
BitSet ProgressChecker::on_reach(Instant at) {
  BitSet back;
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    const auto member = static_cast<Member>(i);
    const bool reachable = reaches_any(sources_.connectivity, member, quorum_->members);
    const bool was = std::exchange(nodes_[i].reachable, reachable);
    if (was && !reachable) nodes_[i].reachable_until = at;
    if (!was && reachable) back.insert(i);
    if (was && !reachable && !in_quorum(member) && nodes_[i].stands) give_time(relieved_by(member, at));
  }
  return back;
}

void ProgressChecker::on_joined(Member member, Instant at) {
  Node& node = nodes_[member];
  node.claimed = node.tried = false;
  const core::Timing& timing = sources_.scenario.group.timing;
  const bool leads = member == sources_.leadership.of_all(sources_.connectivity);
  // What a leader was sent in a short silence is lost, and the others wait longer and longer with each repeat.
  const Duration short_silence = sources_.conditions.longest_suspicion_timeout() + timing.heartbeat_interval * 2;
  if (leads && node.failures.last_began_within(short_silence, at)) {
    const Instant repeated = at + core::Backoff::kMost * 2 + limits_.of_transfer(with_leader_, pending_bytes_);
    for (Node& other : nodes_)
      if (!other.pending.empty()) other.member_since = std::max(other.member_since, repeated);
  }
  // Nobody gives up a node that fails for such a short time: its last heartbeat may have come just before.
  node.failures.on_return(at, sources_.conditions.suspicion_timeout() + timing.heartbeat_interval * 2);
  std::uint64_t bytes = 0;
  for (const Pending& pending : node.pending) bytes += pending.bytes;
  node.member_since = at + core::Backoff::kMost * 2 + limits_.of_transfer(with_leader_, bytes);
}

// A member of the quorum that loses its link to a leader outside it uses another way, once it has noticed.
void ProgressChecker::on_cut_off(Instant at) {
  BitSet cut_off;
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    const auto leader = static_cast<Member>(i);
    if (!is_distant_leader(leader)) continue;
    quorum_->members.each([&](std::size_t member) {
      if (!linked(sources_.connectivity, leader, static_cast<Member>(member))) cut_off.insert(member);
    });
  }
  cut_off.minus(cut_off_).each([&](std::size_t member) {
    nodes_[member].member_since = std::max(nodes_[member].member_since, at + limits_.of_detour());
  });
  cut_off_ = std::move(cut_off);
}

void ProgressChecker::on_causes_lost(Instant at) {
  struct Waiting {
    const Pending* pending;
    EventIndex before;  // at the same node
  };
  std::vector<Waiting> all;
  for (const Node& node : nodes_)
    for (std::size_t i = 0; i < node.pending.size(); ++i)
      all.push_back({&node.pending[i], i == 0 ? node.unfinished_effect : node.pending[i - 1].event});
  // Causes come before their effects.
  std::sort(all.begin(), all.end(),
            [](const Waiting& a, const Waiting& b) { return a.pending->event < b.pending->event; });
  bool any = false;
  for (const Waiting& waiting : all) {
    if (!waits_for_lost(*waiting.pending, waiting.before)) continue;
    lost_.insert(waiting.pending->event);
    any = true;
  }
  if (any) hold(at);
}

// A cause was accepted outside the quorum, or is held back itself, or so is the event before it at the same node.
bool ProgressChecker::waits_for_lost(const Pending& pending, EventIndex before) const {
  return (before != 0 && lost_.has(before) && undecided(sources_.history.facts(before))) || has_lost_cause(pending);
}

bool ProgressChecker::has_lost_cause(const Pending& pending) const {
  const auto is_lost = [&](EventIndex cause) {
    return undecided(sources_.history.facts(cause)) &&
           (lost_.has(cause) || !in_quorum(sources_.history.facts(cause).by));
  };
  return std::any_of(pending.causes.begin(), pending.causes.end(), is_lost);
}

// The node has failed often lately, and some member of the quorum has not failed lately at all.
bool ProgressChecker::fails_often(Member member, Instant at) const {
  const core::Timing& timing = sources_.scenario.group.timing;
  return nodes_[member].failures.often(timing, at) &&
         quorum_->members.any([&](std::size_t i) { return nodes_[i].failures.none(timing, at); });
}

// All that waits is sent once more to the new leader.
void ProgressChecker::give_time(Instant until) {
  given_until_ = std::max(given_until_, until + limits_.of_transfer(with_leader_, pending_bytes_));
  sent_by_ = std::max(sent_by_, given_until_);
}

// The leader rejects an event whose causes do not come. The next one of the same node may have to wait until then
// before it can be sent.
void ProgressChecker::hold(Instant at) {
  std::int64_t most = 1;
  for (const Node& node : nodes_)
    most = std::max<std::int64_t>(most, std::count_if(node.pending.begin(), node.pending.end(),
                                                      [&](const Pending& p) { return has_lost_cause(p); }));
  held_until_ = std::max(at, given_until_) + sources_.scenario.group.timing.hold_timeout * most;
}

// It leads or wants to, and nothing is wrong with it but its distance from the quorum.
bool ProgressChecker::is_distant_leader(Member member) const {
  return quorum_ && !in_quorum(member) && nodes_[member].stands && nodes_[member].reachable &&
         sources_.connectivity.live(member);
}

WellQuorum ProgressChecker::with_distant_leader() const {
  WellQuorum all = *quorum_;
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    const auto leader = static_cast<Member>(i);
    if (!is_distant_leader(leader)) continue;
    quorum_->members.each([&](std::size_t member) {
      const Conditions::LinkQuality link = sources_.conditions.between(leader, static_cast<Member>(member));
      if (link.bits_per_second < finder_.load_bits_per_second()) return;
      all.pace = std::max(all.pace, link.round_trip);
      all.loss_ppm = std::max(all.loss_ppm, link.loss_ppm);
      all.bits_per_second = std::min(all.bits_per_second, link.bits_per_second);
    });
  }
  return all;
}

}  // namespace sim
