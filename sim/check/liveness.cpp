#include "sim/check/liveness.hpp"

#include <algorithm>
#include <utility>

#include "sim/check/outages.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {

using core::Instant;
using core::kNobody;
using core::Member;

LivenessChecker::LivenessChecker(const Sources& sources, Findings& findings)
    : sources_{sources}, findings_{&findings}, names_{sources.scenario.group} {}

void LivenessChecker::end_period(Instant at) {
  any_settled_ = any_settled_ || settled(at);
  if ((!settled(at) && !must_relay(at)) || sources_.electorate.halted()) return;
  const std::vector<Component>& components = sources_.connectivity.components();
  for (std::size_t i = 0; i < components.size(); ++i) {
    if (!components[i].majority) continue;
    findings_->exercised(Invariant::liveness);
    if (settled(at)) {
      findings_->exercised(Invariant::bully);
      end_tenure(components[i], tenures_[i], is_handing_over(components[i], tenures_[i], at), at);
    }
    check_deliveries(components[i], tenures_[i], at);
  }
}

// Some nodes have reached each other only through others, or in one direction, for long. One that has lost its
// state needs direct answers from a quorum before it can deliver or relay anything.
bool LivenessChecker::must_relay(Instant at) const {
  const auto cannot_recover = [&](std::size_t i) {
    const auto node = static_cast<Member>(i);
    return sources_.connectivity.live(node) && !sources_.connectivity.reaches_quorum(node);
  };
  return !sources_.connectivity.all_direct() && !sources_.connectivity.any_link_fault() && !any_troubled() &&
         !sources_.held_up.any() && at > settled_from() + time_to_relay() &&
         !sources_.electorate.forgetful().any(cannot_recover);
}

Duration LivenessChecker::time_to_relay() const {
  return sources_.connectivity.all_direct() ? Duration{} : sources_.scenario.group.timing.election_timeout * 3;
}

void LivenessChecker::before_decision(Member node, Instant submitted, Instant at) {
  const core::Timing& timing = sources_.scenario.group.timing;
  if (submitted >= at - (timing.election_timeout + timing.hold_timeout) || at < next_look_) return;
  if (!settled(at) && !must_relay(at)) return;
  if (sources_.electorate.halted() || !findings_->judges(Invariant::liveness)) return;
  next_look_ = at + timing.heartbeat_interval;
  const std::vector<Component>& components = sources_.connectivity.components();
  for (std::size_t i = 0; i < components.size(); ++i) {
    const BitSet healthy = components[i].members.minus(sources_.fitness.troubled());
    if (components[i].majority && healthy.has(node) && !may_hold(tenures_[i], at))
      check_deliveries(components[i], tenures_[i], at, sources_.fitness.queueing_time(healthy));
  }
}

// Each new leader holds an event back anew if its cause is lost.
bool LivenessChecker::may_hold(const Tenure& tenure, Instant at) const {
  const core::Timing& timing = sources_.scenario.group.timing;
  return at < std::max(tenure.since, hold_expired_) + timing.election_timeout + timing.hold_timeout;
}

// A majority on bad links is excused only during a fault. Otherwise nothing would ever be judged on a bad `network`.
bool LivenessChecker::has_bad_link() const {
  const Connectivity& links = sources_.connectivity;
  return !links.all_direct() || sources_.held_up.any() ||
         (links.any_link_fault() && sources_.fitness.majority_is_troubled());
}

void LivenessChecker::begin_period(Instant at) {
  sources_.fitness.begin_period();
  book_time(at);
  disturbed_ = at;
  tenures_.assign(sources_.connectivity.components().size(), Tenure{kNobody, at});
  leadership_changed(at);
}

void LivenessChecker::book_time(Instant at) {
  const Instant from = std::exchange(booked_until_, at);
  const Duration exempt = (exempt_ ? at : std::clamp(settled_from(), from, std::max(from, at))) - from;
  for (JudgedTime* times : {&liveness_times_, &bully_times_}) {
    times->total = at - Instant{};
    times->book(exempt_.value_or(Exemption::settling), exempt);
  }
  exempt_.reset();
  if (has_bad_link()) exempt_ = Exemption::bad_link;
  if (sources_.electorate.halted() || !sources_.connectivity.any_majority()) exempt_ = Exemption::no_quorum;
}

void LivenessChecker::leadership_changed(Instant at) {
  book_time(at);
  const std::vector<Component>& components = sources_.connectivity.components();
  bool leaderless = false;
  for (std::size_t i = 0; i < components.size(); ++i) {
    if (!components[i].majority) {
      tenures_[i] = {kNobody, at};  // if it becomes a majority, its tenure begins then
      continue;
    }
    any_majority_ = true;
    const Member leader = sources_.leadership.of(components[i], sources_.connectivity);
    leaderless = leaderless || leader == kNobody;
    if (leader == tenures_[i].leader) continue;
    if (settled(at) && !sources_.electorate.halted())
      end_tenure(components[i], tenures_[i], hands_over(tenures_[i], leader, at), at);
    const Member before = tenures_[i].leader;
    if (before != kNobody && !sources_.conditions.links_alike() && sources_.fitness.is_slow(before))
      replaced_by_ = at + sources_.scenario.expect.settle;
    if (before != kNobody) former_leader_ = {before, at};
    if (relieves_slow_disk(tenures_[i], leader)) relieved_at_ = at;
    tenures_[i] = {leader, at, tenures_[i].leader, tenures_[i].since};
  }
  // Only the built-in protocol promises a leader on any links.
  if (leaderless && node_traits(sources_.scenario).are_observed && !sources_.connectivity.clean())
    leaderless = links_are_usable(sources_.connectivity, sources_.conditions);
  set_leaderless(leaderless, at);
}

// `next` follows a leader with a slower disk, which had led since before the group settled.
bool LivenessChecker::relieves_slow_disk(const Tenure& last, Member next) const {
  const bool gap = last.leader == kNobody;
  const Member leader = gap ? last.before : last.leader;
  return leader != kNobody && (gap ? last.before_since : last.since) <= settled_from() &&
         sources_.fitness.has_slower_disk(leader, next);
}

// It has `expect.settle` once it has the log. If two of its syncs take as long as one slow one, it cannot know that it
// would do better than a slow leader, so that time begins when another has relieved that leader.
Instant LivenessChecker::takeover_due(Member member, Instant now) const {
  Instant able = sources_.fitness.lagged_at(member, settled_from(), now);
  if (sources_.conditions.sync(member) > sources_.scenario.group.timing.heartbeat_interval / 4)
    able = std::max(able, relieved_at_);
  return able + sources_.scenario.expect.settle;
}

// A slow disk shows only while there is something to write. So a member that is passed over for it may take over at any
// time, for instance when the load on the disk ends. And one that has led since before the group settled may be
// relieved when a load begins, but not again and again. A higher member that lacked much of the log takes over when it
// has caught up. Then nobody leads for a moment. A disk that hangs stops its leader only at the next write, however
// late that comes: then the group has the same time as after a pause of the leader.
bool LivenessChecker::hands_over(const Tenure& gap, Member next, Instant at) const {
  if (gap.leader != kNobody || gap.before == kNobody || next == kNobody) return false;
  const bool relieved = relieves_slow_disk(gap, next);
  if (relieved && !sources_.connectivity.live(gap.before)) return at - gap.since <= sources_.scenario.expect.settle;
  // A leader renews its term when a member with bad links or a hanging disk has raised the epoch on old news.
  const bool by_links =
      sources_.fitness.is_slow(next) || (next == gap.before && (any_troubled() || sources_.connectivity.any_hangs()));
  if (!relieved && !by_links && !sources_.fitness.has_slower_disk(next, gap.before) && !has_caught_up(next, gap))
    return false;
  const Duration writing = sources_.fitness.writing_time(next);
  return writing < Duration::forever() &&
         at - gap.since <= sources_.conditions.claim_timeout() + writing + sources_.fitness.fetching_time(next);
}

// `next` outranks the last leader, and when that stepped down, it still had time to take over.
bool LivenessChecker::has_caught_up(Member next, const Tenure& gap) const {
  const core::Config& group = sources_.scenario.group;
  return group.takeover != core::Takeover::never && group.outranks(next, gap.before) &&
         takeover_due(next, gap.since) >= gap.since;
}

// The period ends when nobody leads. Some member may be about to.
bool LivenessChecker::is_handing_over(const Component& component, const Tenure& gap, Instant at) const {
  bool any = false;
  component.members.each([&](std::size_t i) {
    const auto next = static_cast<Member>(i);
    any = any || (sources_.electorate.may_lead(next) && hands_over(gap, next, at));
  });
  return any;
}

void LivenessChecker::end(Instant at) {
  book_time(at);
  ended_settled_ = all_settled(at);
  end_period(at);
  set_leaderless(false, at);
}

bool LivenessChecker::at_rest() const {
  const std::vector<Component>& components = sources_.connectivity.components();
  for (std::size_t i = 0; i < components.size(); ++i)
    if (components[i].majority && !is_at_rest(components[i], tenures_[i])) return false;
  return !sources_.held_up.any();
}

bool LivenessChecker::is_at_rest(const Component& component, const Tenure& tenure) const {
  const bool any_will_do = sources_.scenario.group.takeover == core::Takeover::never && tenure.leader != kNobody;
  if (tenure.leader != component.highest && !any_will_do) return false;
  const BitSet due = sources_.history.accepted(Instant::never() - Duration{1}, component.members);
  bool decided = true;
  component.members.each([&](std::size_t member) {
    decided = decided && sources_.history.undecided(static_cast<Member>(member), due).empty();
  });
  return decided;
}

void LivenessChecker::set_leaderless(bool leaderless, Instant at) {
  if (leaderless == leaderless_) return;
  leaderless_ = leaderless;
  if (leaderless) {
    leaderless_since_ = at;
    return;
  }
  if (at > leaderless_since_) spans_.push_back({leaderless_since_, at});
  if (at - leaderless_since_ > longest_) {
    longest_ = at - leaderless_since_;
    longest_from_ = leaderless_since_;
  }
}

// REQUIRES: settled(until). Only the part of the tenure within the settled period counts. If all members of the
// component are about to leave, it needs no leader.
void LivenessChecker::end_tenure(const Component& component, const Tenure& tenure, bool hand_over, Instant until) {
  const Instant begin = std::max(tenure.since, settled_from());
  if (begin >= until || component.highest == kNobody) return;
  const Instant from = std::clamp(replaced_by_, begin, until);
  liveness_times_.book(Exemption::slow_node, from - begin);
  bully_times_.book(Exemption::slow_node, from - begin);
  if (from == until) return;
  if (hand_over) {
    liveness_times_.book(Exemption::election, until - from);
    return bully_times_.book(Exemption::election, until - from);
  }
  const auto span = [&] { return " from " + in_seconds(from) + " to " + in_seconds(until) + since_disturbance(); };
  if (tenure.leader == kNobody) {
    findings_->violated(Invariant::liveness, until,
                        [&] { return names_.of(component.members) + " had no leader" + span(); });
  }
  check_bully(component, tenure, until);
}

// No member that outranks the leader may have been fit to lead.
void LivenessChecker::check_bully(const Component& component, const Tenure& tenure, Instant until) {
  const core::Config& group = sources_.scenario.group;
  if (tenure.leader == component.highest) return;
  if (group.takeover == core::Takeover::never && tenure.leader != kNobody) return;
  const bool may_lead = tenure.leader != kNobody && sources_.electorate.may_lead(tenure.leader);
  Member passed_over = kNobody;
  const Instant begin = std::max({tenure.since, settled_from(), replaced_by_});
  Instant since;
  std::optional<Exemption> exempt;
  component.members.each([&](std::size_t i) {
    const auto member = static_cast<Member>(i);
    if (!sources_.electorate.may_lead(member) || (may_lead && !group.outranks(member, tenure.leader))) return;
    if (sources_.fitness.troubled().has(member)) return;
    if (passed_over != kNobody && !group.outranks(member, passed_over)) return;
    const Instant due = takeover_due(member, until);
    const Instant from = std::max(begin, due);
    const bool slow = sources_.fitness.is_slow(member) || sources_.fitness.has_slower_disk(member, tenure.leader);
    const bool after_relief = due > begin && due == relieved_at_ + sources_.scenario.expect.settle;
    exempt = slow || after_relief ? Exemption::slow_node : Exemption::catching_up;
    if (from < until && !slow) passed_over = member, since = from;
  });
  if (exempt) bully_times_.book(*exempt, (passed_over == kNobody ? until : since) - begin);
  if (passed_over == kNobody) return;
  findings_->violated(Invariant::bully, until, [&] {
    return names_.of(component.members) + " were led by " + names_.of(tenure.leader) + " from " + in_seconds(since) +
           " to " + in_seconds(until) + since_disturbance() + "; the highest of them is " + names_.of(passed_over);
  });
}

// A large event that was in time on the thin links of a leader is not late at the moment when that leader is replaced.
Duration LivenessChecker::transfer_time(const Tenure& tenure, Instant at) const {
  const bool recent = at < former_leader_.until + sources_.scenario.group.timing.election_timeout;
  return std::max(sources_.fitness.transfer_time(tenure.leader),
                  sources_.fitness.transfer_time(recent ? former_leader_.member : kNobody));
}

void LivenessChecker::check_deliveries(const Component& component, const Tenure& tenure, Instant until,
                                       Duration extra) {
  const core::Timing& timing = sources_.scenario.group.timing;
  const Instant latest =
      until - (timing.election_timeout + timing.hold_timeout + transfer_time(tenure, until) + time_to_relay() + extra);
  const BitSet healthy = component.members.minus(sources_.fitness.troubled());
  const BitSet due = sources_.history.accepted(latest, healthy);
  healthy.each([&](std::size_t member) {
    const auto node = static_cast<Member>(member);
    std::vector<EventIndex> open = sources_.history.undecided(node, due);
    if (const Duration writing = sources_.fitness.writing_time(node); !open.empty() && writing > Duration{}) {
      const Instant by = latest - writing;
      open = sources_.history.undecided(node, sources_.history.accepted(by, healthy));
      if (open.empty()) return;
      const EventIndex last = sources_.fitness.deliverable(node, by, std::ranges::max(open));
      std::erase_if(open, [&](EventIndex event) { return event > last; });
    }
    if (open.empty()) return;
    const EventFacts& oldest = sources_.history.facts(open.front());
    if (oldest.seq == 0 && oldest.causes != fingerprint({}) && may_hold(tenure, until)) return;
    if (until < hold_expired_ + timing.heartbeat_interval) return;  // it was behind a held event until just now
    findings_->violated(Invariant::liveness, until, [&] {
      const EventFacts& event = sources_.history.facts(open.front());
      return names_.of(node) + " has neither delivered nor seen rejected " + names_.of(event.id) + ", accepted at " +
             names_.of(event.by) + " at " + in_seconds(event.submitted) + " (in all " + counted(open.size(), "event") +
             " accepted by " + in_seconds(latest) + "), by " + in_seconds(until) + since_disturbance();
    });
  });
}

std::string LivenessChecker::since_disturbance() const {
  return ", though nothing was disturbed since " + in_seconds(disturbed_);
}

}  // namespace sim
