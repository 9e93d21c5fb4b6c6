#include "sim/judge/deadlines/liveness.hpp"

#include <algorithm>
#include <utility>

#include "sim/judge/deadlines/stated_limits.hpp"
#include "sim/judge/facts/outages.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {

using core::Instant;
using core::kNobody;
using core::Member;

namespace {

// A standby takes over from nobody, not even from a lower one.
bool may_stay(const core::Config& group, Member leader, const Component& component) {
  if (leader == component.highest) return true;
  const bool only_standbys = component.highest != core::kNobody && group.members[component.highest].standby;
  return leader != core::kNobody && (group.takeover == core::Takeover::never || only_standbys);
}

// Live nodes start one after the other.
bool is_starting(const GroupFacts& run, bool had_majority) {
  if (had_majority || !run.connectivity.all_open()) return false;
  for (Member member = 0; member < run.scenario.group.size(); ++member)
    if (run.nodes.stopped(member)) return false;
  return true;
}

}  // namespace

LivenessChecker::LivenessChecker(const GroupFacts& sources, Fitness& fitness, Findings& findings)
    : sources_{sources},
      fitness_{fitness},
      findings_{&findings},
      names_{sources.scenario.group},
      overloads_tcp_{overloads_tcp(sources.scenario)} {}

void LivenessChecker::end_period(Instant at) {
  any_settled_ = any_settled_ || settled(at);
  if ((!settled(at) && !must_relay(at)) || sources_.electorate.halted()) return;
  const std::vector<Component>& components = sources_.connectivity.components();
  for (std::size_t i = 0; i < components.size(); ++i) {
    if (!components[i].majority) continue;
    findings_->exercised(Invariant::liveness);
    if (settled(at)) {
      findings_->exercised(Invariant::bully);
      end_tenure(components[i], tenures_[i], at);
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
  if (submitted >= at - sources_.scenario.group.timing.election_timeout || fitness_.troubled().has(node)) return;
  const bool is_judged = (settled(at) || must_relay(at)) && !sources_.electorate.halted();
  const std::vector<Component>& components = sources_.connectivity.components();
  for (std::size_t i = 0; i < components.size(); ++i) {
    if (!components[i].majority || !components[i].members.has(node)) continue;
    if (is_judged) check_deliveries(components[i], tenures_[i], at);
    tenures_[i].moved = at;
  }
}

// A majority on bad links is excused only during a fault. Otherwise nothing would ever be judged on a bad `network`.
// But on an overloaded connection, the messages of an election wait behind the load without any bound.
bool LivenessChecker::has_bad_link() const {
  const Connectivity& links = sources_.connectivity;
  return !links.all_direct() || sources_.held_up.any() ||
         ((links.any_link_fault() || overloads_tcp_) && fitness_.majority_is_troubled());
}

void LivenessChecker::begin_period(Instant at) {
  fitness_.begin_period();
  book_time(at);
  disturbed_ = at;
  restart_wait_ = {};
  for (const Component& component : sources_.connectivity.components())
    if (component.majority && node_traits(sources_.scenario).have_roles)
      restart_wait_ = sources_.electorate.wait_after_restart(component.members);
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
    const Member leader = sources_.leader_of(components[i], fitness_.troubled());
    leaderless = leaderless || leader == kNobody;
    Tenure& tenure = tenures_[i];
    if (leader == tenure.leader) continue;
    if (settled(at) && !sources_.electorate.halted()) end_tenure(components[i], tenure, at);
    if (tenure.leader == components[i].highest) tenure.highest_led = at;
    if (leader != kNobody) tenure.term_began = at;
    tenure.leader = leader;
    tenure.since = at;
  }
  // Only the built-in protocol promises a leader on any links.
  if (leaderless && node_traits(sources_.scenario).are_observed && !sources_.connectivity.clean())
    leaderless = links_are_usable(sources_.connectivity, sources_.conditions);
  set_leaderless(leaderless, at);
  set_quorum(sources_.connectivity.any_majority() || is_starting(sources_, any_majority_), at);
}

void LivenessChecker::end(Instant at) {
  book_time(at);
  ended_settled_ = all_settled(at);
  end_period(at);
  set_leaderless(false, at);
  set_quorum(true, at);
}

bool LivenessChecker::at_rest() const {
  const std::vector<Component>& components = sources_.connectivity.components();
  for (std::size_t i = 0; i < components.size(); ++i)
    if (components[i].majority && !is_at_rest(components[i], tenures_[i])) return false;
  return !sources_.held_up.any();
}

bool LivenessChecker::is_at_rest(const Component& component, const Tenure& tenure) const {
  if (!may_stay(sources_.scenario.group, tenure.leader, component)) return false;
  const BitSet due = sources_.history.accepted(Instant::never() - Duration{1}, component.members);
  bool decided = true;
  component.members.each([&](std::size_t member) {
    decided = decided && sources_.history.undecided(static_cast<Member>(member), due).empty();
  });
  return decided;
}

void LivenessChecker::set_quorum(bool exists, Instant at) {
  if (!exists && !quorum_lost_) quorum_lost_ = at;
  if (!exists || !quorum_lost_) return;
  if (at > *quorum_lost_) without_quorum_.push_back({*quorum_lost_, at});
  quorum_lost_.reset();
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

// REQUIRES: settled(until). If all members of the component are about to leave, it needs no leader.
void LivenessChecker::end_tenure(const Component& component, const Tenure& tenure, Instant until) {
  const Span judged{std::max(tenure.since, settled_from()), until};
  if (judged.from >= until || component.highest == kNobody) return;
  if (tenure.leader == kNobody)
    check_gap(component, tenure, judged);
  else
    check_bully(component, tenure, judged);
}

// They leave the lead to a troubled voter, which may not get it.
bool LivenessChecker::has_only_standbys(const Component& component, const BitSet& healthy) const {
  const auto has_rank = [&](std::size_t node) {
    return !sources_.scenario.group.members[node].standby && sources_.electorate.may_lead(static_cast<Member>(node));
  };
  return !healthy.any(has_rank) && component.members.any(has_rank);
}

void LivenessChecker::check_gap(const Component& component, const Tenure& gap, Span judged) {
  Duration allowed = TimeLimits{sources_.scenario, sources_.conditions}.of_election();
  if (!fitness_.all_good(component.members)) allowed = std::max(allowed, sources_.scenario.expect.settle);
  const BitSet healthy = component.members.minus(fitness_.troubled());
  const bool in_time = judged.to - gap.since <= allowed;
  if (in_time || has_only_standbys(component, healthy)) {
    for (JudgedTime* times : {&liveness_times_, &bully_times_})
      times->book(in_time ? Exemption::election : Exemption::only_standbys, judged.to - judged.from);
    return;
  }
  for (const Invariant rule : {Invariant::liveness, Invariant::bully}) {
    findings_->violated(rule, judged.to, [&] {
      return names_.of(component.members) + " had no leader from " + in_seconds(gap.since) + " to " +
             in_seconds(judged.to) + since_disturbance() + "; the limit is " + in_seconds(allowed) +
             limit_of_pace(fitness_.worst_of(healthy), sources_.conditions);
    });
  }
}

void LivenessChecker::check_bully(const Component& component, const Tenure& tenure, Span judged) {
  if (may_stay(sources_.scenario.group, tenure.leader, component)) return;
  if (!fitness_.all_good(component.members)) {
    bully_times_.book(Exemption::slow_node, judged.to - judged.from);
    return;
  }
  const Instant lagged = fitness_.lagged_at(component.highest, settled_from(), judged.to);
  const Instant able = std::max(lagged, tenure.highest_led);
  const Instant due = std::clamp(able + sources_.scenario.expect.settle, judged.from, judged.to);
  bully_times_.book(able == lagged ? Exemption::catching_up : Exemption::settling, due - judged.from);
  if (due == judged.to) return;
  const bool leads_first = tenure.since > disturbed_ && judged.to < tenure.since + sources_.scenario.expect.settle / 2;
  findings_->violated(Invariant::bully, judged.to, [&] {
    return names_.of(component.members) + " were led by " + names_.of(tenure.leader) + " from " + in_seconds(due) +
           " to " + in_seconds(judged.to) + since_disturbance() + "; the highest of them is " +
           names_.of(component.highest) +
           (leads_first ? beyond_limit("a lower node may lead first")
                        : limit_of_loss(fitness_.worst_of(component.members)));
  });
}

// An event's time begins anew whenever a member's backlog moves, since the quorum may need that member. A new leader
// waits anew for a lost cause, so a term adds time. Further terms do not, or a group that flaps would never be late.
void LivenessChecker::check_deliveries(const Component& component, const Tenure& tenure, Instant until) {
  const core::Timing& timing = sources_.scenario.group.timing;
  const Duration usual = timing.election_timeout + timing.hold_timeout;
  if (until - usual < tenure.moved || !findings_->judges(Invariant::liveness)) return;
  const Fitness& fitness = fitness_;
  const BitSet healthy = component.members.minus(fitness.troubled());
  BitSet carriers = healthy;
  if (component.members.has(tenure.leader)) carriers.insert(tenure.leader);
  const Duration allowed =
      std::max(usual, fitness.repeating_time(carriers)) + fitness.transfer_time(carriers) + time_to_relay();
  const BitSet due = sources_.history.accepted(until - allowed, healthy);
  healthy.each([&](std::size_t member) {
    const auto node = static_cast<Member>(member);
    Instant latest = until - allowed - std::min(fitness.writing_time(node), Duration::forever());
    if (latest < tenure.term_began) latest = latest - usual - sources_.scenario.expect.settle;
    std::vector<EventIndex> open = sources_.history.undecided(node, due);
    std::erase_if(open, [&](EventIndex event) { return sources_.history.facts(event).submitted > latest; });
    if (latest >= tenure.moved && !open.empty()) report_overdue(node, open, until);
  });
}

void LivenessChecker::report_overdue(Member node, const std::vector<EventIndex>& open, Instant until) {
  findings_->violated(Invariant::liveness, until, [&] {
    const EventFacts& event = sources_.history.facts(open.front());
    return names_.of(node) + " has neither delivered nor seen rejected " + names_.of(event.id) + ", accepted at " +
           names_.of(event.by) + " at " + in_seconds(event.submitted) + " (in all " + counted(open.size(), "event") +
           " overdue), by " + in_seconds(until) + since_disturbance();
  });
}

std::string LivenessChecker::since_disturbance() const {
  return ", though nothing was disturbed since " + in_seconds(disturbed_);
}

}  // namespace sim
