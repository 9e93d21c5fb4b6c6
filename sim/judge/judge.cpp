#include "sim/judge/judge.hpp"

#include <algorithm>

#include "core/group/voters.hpp"
#include "sim/judge/deadlines/lights.hpp"
#include "sim/judge/deadlines/lost_votes.hpp"
#include "sim/judge/deadlines/progress.hpp"
#include "sim/judge/deadlines/stability.hpp"
#include "sim/judge/deadlines/untested_rules.hpp"
#include "sim/judge/deadlines/voter_changes.hpp"
#include "sim/judge/ending/own_ends.hpp"
#include "sim/judge/ending/recovery.hpp"
#include "sim/judge/expectations/availability.hpp"
#include "sim/judge/expectations/detector.hpp"
#include "sim/judge/expectations/expectations.hpp"
#include "sim/judge/expectations/met_faults.hpp"
#include "sim/judge/expectations/timed_answers.hpp"
#include "sim/judge/facts/failovers.hpp"
#include "sim/judge/facts/load_requests.hpp"
#include "sim/judge/facts/losses.hpp"
#include "sim/judge/safety/checkers.hpp"
#include "sim/judge/safety/dispatch.hpp"
#include "sim/judge/safety/durability.hpp"
#include "sim/judge/safety/exactly_once.hpp"
#include "sim/judge/safety/membership.hpp"
#include "sim/judge/safety/total_order.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/invariants.hpp"
#include "sim/scenario/message_items.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/workloads.hpp"

namespace sim {

using core::Instant;
using core::Kind;
using core::Record;

namespace {

// The loss of a quorum's memory excuses `durability`. It has not held for that, and gets no mark that says so.
void withhold_durability(Judgement& judgement) {
  const std::string name{name_of(Invariant::durability)};
  for (RuleAccount& rule : judgement.rules) {
    if (rule.failed || (rule.name != name && rule.name != "expect " + name)) continue;
    rule.judged = 0;
    rule.why = "the loss of " + counted(judgement.events.lost, "event") + " is excused, since a quorum lost its memory";
  }
  for (Expectation& listed : judgement.expectations)
    if (listed.name == name) listed.judged = 0;
}

}  // namespace

// First the parts that collect facts, then the checkers that use them.
struct Judge::Parts {
  explicit Parts(const Scenario& given) : scenario{given} {
    if (scenario.test) recovery = std::make_unique<Recovery>(facts, order.names());
    subscribe(dispatch);
    for (MakeChecker* make : kCheckers) subscribe(*checkers.emplace_back(make(facts, findings)));
  }

  void subscribe(Checker& checker) {
    for (const Kind kind : checker.kinds()) checkers_of[static_cast<std::size_t>(kind)].push_back(&checker);
  }
  void on(const Record& record);
  void on_request(const Record& record);       // or an answer
  void on_load_request(const Record& record);  // likewise
  void on_message(const Record& record);
  void on_node(const Record& record);
  void on_role(const Record& record);
  void on_disturbance(const Record& record);
  void on_start(const Record& record);
  void on_snapshot(const Record& record);
  void on_submit(const Record& record);
  void on_decided(const Record& record);
  void on_deliver(const Record& record);
  void on_state(const Record& record);
  void on_rejection(const Record& record, EventIndex event);
  void on_proposed_voters(const Record& record);
  void on_new_voters(const Record& record);
  void on_violation(const Record& record);
  void on_fate(const Record& record);
  void end_troubles(Instant at);
  // A disturbance (a fault, a crash, new voters ...) ends one period and begins the next. Between these two calls the
  // disturbance is added to the facts.
  void end_period(Instant at);
  void begin_period(const Record& record);
  void take_new(std::vector<Violation>& fresh) {
    if (findings.any_new()) count(Kind::violation) += findings.take_new(fresh);
  }
  [[nodiscard]] Notes notes(const Judgement& judgement) const;
  [[nodiscard]] std::vector<Expectation> answers(const std::vector<std::string>& fault_problems = {},
                                                 const std::vector<core::EventId>& planned = {}) const {
    return evaluate({facts, measured, findings, liveness, dispatch, order.names(), planned}, fault_problems);
  }
  // The nodes have had `settle` since their last request or disturbance.
  [[nodiscard]] bool is_calm(Instant now) const {
    return now >= std::max(recovery->aftermath().since, Instant{} + scenario.test->stop) + scenario.expect.settle;
  }
  [[nodiscard]] EndOfRun end_of_run() const { return {liveness, progress, stability, count(Kind::submit)}; }
  std::uint64_t& count(Kind kind) { return measured.counts[static_cast<std::size_t>(kind)]; }
  [[nodiscard]] std::uint64_t count(Kind kind) const { return measured.counts[static_cast<std::size_t>(kind)]; }

  const Scenario& scenario;
  const bool voters_may_change = may_change_voters(scenario);
  const bool counts_types = counts_types_of_message(scenario.expect);
  const bool loads_have_clients = has_load_clients(scenario);
  Findings findings{scenario};
  GroupFacts facts{scenario};
  Failovers failovers{facts};
  Losses losses{facts};

  OrderChecker order{scenario, facts.history, findings};
  DurabilityChecker durability{scenario.group, facts.history, findings};
  ExactlyOnce exactly_once{scenario.group, findings};
  DispatchChecker dispatch{scenario.group, findings};
  MembershipChecker membership{scenario, facts.history, findings};
  std::vector<std::unique_ptr<Checker>> checkers;
  std::array<std::vector<Checker*>, core::kKinds> checkers_of;  // by kind of record

  Fitness fitness{facts};
  LivenessChecker liveness{facts, fitness, findings};
  ProgressChecker progress{facts, findings};
  StabilityChecker stability{progress.quorum(), findings};
  LightsChecker lights{facts, fitness, liveness, findings};
  LostVotes votes{facts, fitness, findings};
  VoterChanges changes{facts, fitness, liveness, findings};

  std::unique_ptr<Recovery> recovery;  // of programs and servers
  OwnEnds own_ends{scenario, facts.conditions};

  Measured measured{facts, progress};
  MetFaults met_faults{facts};
  TimedAnswers timed_answers;
  bool in_overtime = false, time_is_over = false;
};

void Judge::Parts::on(const Record& record) {
  measured.leader_times.advance(record.at);
  progress.advance(record.at);
  if (record.at >= facts.conditions.troubled_until()) end_troubles(record.at);
  if (record.kind == Kind::violation) return on_violation(record);
  ++count(record.kind);
  switch (record.kind) {
    case Kind::send:
    case Kind::recv:
    case Kind::drop:
      return on_message(record);
    case Kind::fault:
    case Kind::heal:
      if (type_of(record, scenario).has(effect::kUse)) return facts.on(record);
      return on_disturbance(record);
    case Kind::fate:
      return on_fate(record);
    case Kind::request:
    case Kind::answer:
      return on_request(record);
    case Kind::hold:
    case Kind::release:
      return;
    default:
      if (record.node >= scenario.group.size()) return;
      if (record.kind == Kind::snapshot && record.seq < facts.history.next(record.node)) return;  // it had all of it
      on_node(record);
      if (recovery) recovery->on(record);
      for (Checker* checker : checkers_of[static_cast<std::size_t>(record.kind)]) checker->on(record);
  }
}

void Judge::Parts::on_request(const Record& record) {
  facts.on(record);
  if (record.kind == Kind::request && !in_overtime) met_faults.on_request(record);
  if (record.node >= scenario.group.size()) return;
  if (loads_have_clients) return on_load_request(record);
  if (is_served(record) && facts.electorate.recover(record)) facts.connectivity.compute_components();
  if (recovery) recovery->on_request(record);
  measured.availability.on(record);
}

void Judge::Parts::on_load_request(const Record& record) {
  progress.on_request(record);
  measured.ack_times.on_request(record);
  if (record.kind == Kind::request) {
    ++count(Kind::submit);
    return;
  }
  if (const core::EventId copy = exactly_once.on_answer(record); copy.number != 0)
    losses.on_told(facts.history.index_of(copy));
  const Told told = told_by(record);
  if (told == Told::ordered) ++count(Kind::ack);
  if (told == Told::rejected || told == Told::repeated) ++count(Kind::reject);
}

// What a link fault has delayed disturbs the group until it has arrived. Meanwhile no period is settled.
void Judge::Parts::on_message(const Record& record) {
  if (record.kind == Kind::send) progress.on_send(record);
  if (record.kind == Kind::send && record.node < scenario.group.size() && counts_types)
    ++measured.sent[std::string{type_of_message(record)}];
  measured.silences.on_message(record);
  if (recovery) recovery->on_message(record);
  facts.known_losses.on_message(record);
  const bool arrived_late = facts.held_up.on(record);
  if (!facts.held_up.update() && !arrived_late) return;
  arrived_late ? liveness.begin_period(record.at) : liveness.book_time(record.at);
  progress.on_held_up(facts.held_up.ends(), arrived_late, record.at);
  if (arrived_late) stability.restart(record.at);
  measured.ack_times.update(record.at);
}

void Judge::Parts::on_node(const Record& record) {
  switch (record.kind) {
    case Kind::deliver:
      return on_deliver(record);
    case Kind::submit:
      return on_submit(record);
    case Kind::ack:
      on_decided(record);
      if (!in_overtime || record.seq != 0) durability.on_ack(record, facts.history.index_of(record.id));
      return;  // whether an event of the overtime is delivered is left to `no-recovery`
    case Kind::snapshot:
      return on_snapshot(record);
    case Kind::reject:  // null id: the event was refused before it was accepted
      if (record.id.number == 0) return;
      order.on_reject(record, facts.history.index_of(record.id));
      return on_decided(record);
    case Kind::suspect:
    case Kind::trust:
      measured.silences.on_detector(record);
      facts.known_losses.on_detector(record);
      return measured.detector.on(record);
    case Kind::order:
      votes.on_order(record);
      if (facts.electorate.propose_voters(record, facts.known_losses)) on_proposed_voters(record);
      return;
    case Kind::commit:
      if (facts.electorate.drop_replaced(record)) on_proposed_voters(record);
      return;
    case Kind::role:
      return on_role(record);
    case Kind::light:
      return lights.on(record);
    case Kind::refused:  // it closes a link only if the scenario gives a reason
      if (scenario.own_settings.contains(record.node) || scenario.own_settings.contains(record.peer))
        on_disturbance(record);
      return;
    case Kind::dispatch:
    case Kind::application:
    case Kind::lie:
    case Kind::log:
    case Kind::call:
      return;
    case Kind::loss:
      if (is_failed_sync(record)) on_disturbance(record);
      return;
    case Kind::leader:
      if (recovery) return facts.on(record);
      facts.electorate.on_leader(record);
      order.on_leader(record);
      facts.on(record);
      if (facts.nodes.any_hangs()) liveness.leadership_changed(record.at);
      return progress.on_leader(record);
    default:
      return on_disturbance(record);
  }
}

void Judge::Parts::on_role(const Record& record) {
  failovers.on(record);
  facts.on(record);
  bool changed = facts.terms.just_begun() != nullptr || facts.terms.just_ended() != nullptr;
  if (facts.electorate.on(record)) {
    liveness.leadership_changed(record.at);
    facts.connectivity.compute_components();
    lights.components_changed(record.at);
    progress.on_disturbance(record);
    stability.on_disturbance(record);
    changed = true;
  }
  if (changed) liveness.leadership_changed(record.at);
  progress.on_role(record);
  stability.on_role(record);
  membership.on(record);
  measured.ack_times.update(record.at);
}

// An item for single messages excuses nothing here: what is lost is sent again.
void Judge::Parts::on_fate(const Record& record) {
  if (record.number >= scenario.messages.size()) return;
  const MessageFate& item = scenario.messages[record.number];
  if (!troubles_link(item, record.at)) return;
  end_period(record.at);
  facts.conditions.trouble(item.link, *acts_until(item, record.at));
  if (recovery) recovery->on_disturbance(record);
  begin_period({.at = record.at, .kind = Kind::fate});
}

void Judge::Parts::end_troubles(Instant at) {
  end_period(at);
  facts.conditions.end_troubles(at);
  if (recovery) recovery->on_disturbance({.at = at, .kind = Kind::fate});
  begin_period({.at = at, .kind = Kind::fate});
}

void Judge::Parts::on_disturbance(const Record& record) {
  progress.before_disturbance(record.at);
  failovers.on(record);
  membership.on(record);
  votes.on_disturbance(record);
  end_period(record.at);
  if (record.node < scenario.group.size()) {
    measured.detector.on(record);
    facts.electorate.on(record);
    const bool loses_memory = record.kind == Kind::crash && scenario.group.storage == core::Storage::memory;
    if (facts.electorate.halted() && (loses_memory || facts.electorate.forgets(record))) durability.on_lost_quorum();
    if (loses_memory) facts.history.forget(record.node);
    if (loses_memory || facts.electorate.forgets(record)) facts.known_losses.on_loss(record.node);
    if (record.kind == Kind::start || record.kind == Kind::restart) on_start(record);
    if (loses_memory || facts.electorate.forgets(record)) losses.on_lost_memory();
  }
  facts.on(record);
  facts.connectivity.on(record);
  facts.note_removals(record);
  if (record.kind == Kind::fault || record.kind == Kind::heal) facts.held_up.on_ended_faults();
  if (record.kind == Kind::fault) met_faults.on_fault();
  measured.silences.on_disturbance(record);
  if (!own_ends.on(record)) {
    measured.availability.on_disturbance(record);
    if (recovery) recovery->on_disturbance(record);
  }
  begin_period(record);
}

void Judge::Parts::begin_period(const Record& record) {
  if (facts.held_up.update()) progress.on_held_up(facts.held_up.ends(), false, record.at);
  liveness.begin_period(record.at);
  changes.begin_period(record);
  progress.on_disturbance(record);
  stability.on_disturbance(record);
  measured.ack_times.update(record.at);
}

void Judge::Parts::end_period(Instant at) {
  liveness.end_period(at);
  lights.end_period(at);
  changes.end_period(at);
}

void Judge::Parts::on_start(const Record& record) {
  facts.known_losses.on_start(record.node);
  if (record.kind == Kind::restart) order.on_restart(record);
  if (facts.electorate.forgets(record)) facts.history.forget(record.node);
  const auto unknown = facts.history.restore(record.node, record.seq);
  if (unknown) order.on_unknown_state(record, *unknown);
}

void Judge::Parts::on_snapshot(const Record& record) {
  liveness.before_decision(record.node, Instant{}, record.at);
  const auto unknown = facts.history.restore(record.node, record.seq);
  if (unknown) order.on_unknown_state(record, *unknown);
  measured.ack_times.on_snapshot(record);
  on_state(record);
}

void Judge::Parts::on_state(const Record& record) {
  fitness.on_state(record);
  progress.on_state(record);
  measured.ack_times.update(record.at);
}

void Judge::Parts::on_decided(const Record& record) {
  const EventIndex event = facts.history.index_of(record.id);
  if (facts.history.facts(event).is_copy)
    --count(record.kind);
  else if (record.kind == Kind::ack)
    losses.on_told(event);
  progress.on_decided(record, event);
  measured.ack_times.on_decided(record, event);
}

void Judge::Parts::on_submit(const Record& record) {
  if (!in_overtime) met_faults.on_request(record);
  const EventIndex event = facts.history.index_of(record.id);
  facts.history.facts(event).is_copy =
      loads_have_clients && record.event != nullptr && is_copy_of_request(*record.event);
  if (facts.history.facts(event).is_copy) --count(Kind::submit);
  order.on_submit(record, event);
  if (!facts.history.facts(event).was_submitted()) {
    facts.history.submit(record, event);
    measured.ack_times.on_submit(record, event);
  }
  progress.on_submit(record, event);
}

void Judge::Parts::on_deliver(const Record& record) {
  const EventIndex event = facts.history.index_of(record.id);
  liveness.before_decision(record.node, facts.history.facts(event).submitted, record.at);
  order.on_deliver(record, event);
  if (facts.history.facts(event).seq == 0 && record.event != nullptr)
    if (const core::EventId first = exactly_once.on_first_delivery(record); first.number != 0)
      losses.on_second_copy(facts.history.index_of(first), event);
  durability.on_deliver(record, event);
  if (record.id.internal() && record.event != nullptr) {
    if (record.event->type == "rejected") on_rejection(record, event);
    if (core::changes_voters(*record.event) && facts.history.facts(event).seq == 0) on_new_voters(record);
  }
  facts.history.deliver(record, event);
  on_state(record);
}

void Judge::Parts::on_rejection(const Record& record, EventIndex event) {
  const EventIndex rejected = facts.history.index_of(record.event->rejects);
  liveness.before_decision(record.node, facts.history.facts(rejected).submitted, record.at);
  order.on_rejection(record, event, rejected);
  durability.on_rejection(record, event, rejected);
  if (facts.history.facts(rejected).rejected_by == 0) facts.history.facts(rejected).rejected_by = event;
}

void Judge::Parts::on_proposed_voters(const Record& record) {
  end_period(record.at);
  facts.connectivity.compute_components();
  begin_period(record);
}

void Judge::Parts::on_new_voters(const Record& record) {
  end_period(record.at);
  votes.on_voters(record);
  facts.electorate.change_voters(record);
  membership.on_voters(record);
  facts.connectivity.compute_components();
  begin_period(record);
}

// Violations with a node come from the exhaustive search. Violations without a node come from a judge:
// if a trace is judged again, they are in it already.
void Judge::Parts::on_violation(const Record& record) {
  if (record.node == core::kNobody || record.more == nullptr) return;
  ++count(Kind::violation);
  findings.on_reported(record.more->text, happened_at(record), record.more->detail, record.more->fact);
}

Notes Judge::Parts::notes(const Judgement& judgement) const {
  Notes notes;
  met_faults.add_notes(notes);
  measured.ack_times.add_notes(notes);
  for (const Expectation& one : judgement.expectations) {
    notes.insert(notes.end(), one.notes.begin(), one.notes.end());
    if (!one.held || one.judged > 0 || !one.notes.empty()) continue;
    const std::string cause = one.name == "completed" ? why_unsettled(end_of_run()) : "";
    notes.push_back(untested(one.name + "; " + (cause.empty() ? one.detail : cause)));
  }
  if (!node_traits(scenario).have_roles) return notes;
  for (const RuleAccount& rule : judgement.rules)
    if (scenario.expect.all_invariants && rule.status() == RuleAccount::Status::untested && !rule.is_expectation())
      notes.push_back({"not exercised: " + rule.name, Note::Kind::unexercised});
  if (!liveness.any_settled()) notes.push_back({"no settled period", Note::Kind::unexercised});
  const auto for_standbys = [](const JudgedTime& times) {
    return times.exempt[static_cast<std::size_t>(Exemption::only_standbys)];
  };
  const Duration standing_by =
      std::max(for_standbys(progress.times()), for_standbys(liveness.times(Invariant::liveness)));
  if (standing_by > Duration{})
    notes.push_back(
        {"no deadline held for " + in_seconds(standing_by) +
         ": all healthy nodes were standbys, which relieve nobody; leave at least two members without `standby`"});
  if (facts.electorate.halted())
    notes.push_back({"halted by design at " + in_seconds(*facts.electorate.halted()) +
                     ": fewer than a quorum still have their memory"});
  return notes;
}

Judge::Judge(const Scenario& scenario) : parts_{std::make_unique<Parts>(scenario)} {}
Judge::~Judge() = default;

void Judge::on(const Record& record, std::vector<Violation>& fresh) {
  if (core::is_about_message(record.kind) && !needs_messages()) return add_count(record.kind, 1);
  if (core::is_derived(record.kind)) return add_count(record.kind, 1);
  parts_->on(record);
  parts_->take_new(fresh);
}

bool Judge::needs_messages() const {
  const Expect& expect = parts_->scenario.expect;
  return !parts_->facts.held_up.empty() || parts_->progress.needs_messages() || expect.suspected_within ||
         observes_suspicions(parts_->scenario) || parts_->counts_types ||
         parts_->facts.conditions.troubled_until() != Instant::never() ||
         (parts_->voters_may_change && parts_->facts.electorate.forgetful().count() > 0);
}

void Judge::add_count(Kind kind, std::uint64_t records) {
  parts_->count(kind) += records;
}

bool Judge::at_rest() const {
  const Parts& parts = *parts_;
  if (parts.facts.electorate.halted() || !parts.facts.connectivity.clean() || !parts.facts.connectivity.any_majority())
    return true;
  return parts.liveness.at_rest() && parts.facts.requests.all().empty() && !parts.changes.any_open() &&
         parts.dispatch.account(Instant::never()).open.empty();
}

const RunFacts& Judge::facts() const {
  return parts_->facts;
}

core::Seq Judge::delivered() const {
  return parts_->facts.history.backlog().last();
}

void Judge::end(Instant at, std::vector<Violation>& fresh) {
  parts_->measured.end = at;
  parts_->measured.leader_times.end(at);
  parts_->measured.ack_times.end(at);
  parts_->measured.silences.end(at);
  parts_->lights.end_period(at);
  parts_->changes.end_period(at);
  parts_->liveness.end(at);
  parts_->progress.end(at);
  parts_->stability.restart(at);
  parts_->durability.end(at);
  if (parts_->recovery) parts_->recovery->end(at, parts_->findings);
  parts_->take_new(fresh);
}

Questions Judge::open_outages() const {
  return parts_->measured.availability.questions();
}

void Judge::begin_overtime(Instant at, Duration steady) {
  parts_->in_overtime = true;
  parts_->measured.end = at;
  parts_->measured.leader_times.end(at);
  parts_->timed_answers.keep(parts_->answers());
  recovery().begin_overtime(at, steady);
}

bool Judge::awaits_end_of_time(Instant now) {
  Parts& parts = *parts_;
  parts.measured.end = now;
  if (parts.timed_answers.any_awaited()) parts.timed_answers.update_awaited(parts.answers());
  const bool has_own_check = parts.scenario.test->monitor_judges_end || !parts.scenario.expect.command.empty();
  return parts.timed_answers.any_awaited() || (has_own_check && !parts.is_calm(now));
}

void Judge::end_time(Instant at) {
  parts_->time_is_over = true;
  recovery().begin_questions(at);
  parts_->measured.availability.begin_overtime(at);
}

// A saved failure may end before right nodes have given its rule a case.
Undecided Judge::undecided(Instant now) const {
  const Expect& expect = parts_->scenario.expect;
  Undecided open = parts_->recovery->undecided(now);
  open.questions.merge(open_outages());
  if (expect.overtime && std::ranges::any_of(expect.judged, counts_cases) && !parts_->is_calm(now))
    open.needs_time = true;
  return open;
}

bool Judge::is_over(Instant now) const {
  const Parts& parts = *parts_;
  const Expect& expect = parts.scenario.expect;
  return !parts.findings.only_allowed(expect) || parts.recovery->is_over() ||
         (parts.time_is_over && parts.timed_answers.any_failed()) ||
         parts.liveness.longest_leaderless(now) > expect.leader_within.value_or(Duration::forever());
}

Recovery& Judge::recovery() {
  return *parts_->recovery;
}

Judgement Judge::judgement(const std::vector<std::string>& fault_problems,
                           const std::vector<core::EventId>& planned) const {
  const Parts& parts = *parts_;
  Judgement result;
  result.violations = parts.findings.kept();
  result.violation_count = parts.findings.total();
  result.expectations = parts.answers(fault_problems, planned);
  parts.timed_answers.put_into(result.expectations);
  result.rules = parts.findings.accounts(parts.scenario);
  for (const Expectation& one : result.expectations) result.rules.push_back(one.account());
  result.notes = parts.notes(result);
  result.events = {parts.count(Kind::submit), parts.count(Kind::ack), parts.count(Kind::reject), parts.losses.count()};
  result.ended = parts.measured.end;
  result.passed = parts.findings.only_allowed(parts.scenario.expect) &&
                  std::all_of(result.expectations.begin(), result.expectations.end(),
                              [](const Expectation& expectation) { return expectation.held; });
  if (parts.recovery) parts.recovery->add_to(result);
  result.detector = parts.measured.detector.report();
  if (!knows_leaders(parts.scenario)) return result;  // what follows is about leaders
  result.leader = parts.facts.leader();
  result.epoch =
      result.leader == core::kNobody ? parts.facts.terms.highest_epoch() : parts.facts.terms.epoch_of(result.leader);
  for (const Invariant timed : {Invariant::progress, Invariant::liveness, Invariant::bully})
    if (parts.findings.judges(timed))
      result.judged.push_back(timed == Invariant::progress ? parts.progress.times() : parts.liveness.times(timed));
  for (RuleAccount& rule : result.rules) {
    if (rule.name == name_of(Invariant::stability)) rule.barely = parts.stability.is_barely_judged();
    for (const JudgedTime& time : result.judged)
      if (time.invariant == rule.name) rule.barely = time.is_barely_judged();
  }
  result.leader_changes = std::max<std::size_t>(parts.facts.terms.all().size(), 1) - 1;
  if (knows_ends_of_terms(parts.scenario))
    result.two_leaders = parts.facts.running_leaders.overlaps(parts.measured.end);
  result.leaderless = parts.liveness.leaderless();
  result.longest_leaderless = parts.liveness.longest_leaderless();
  result.without_quorum = parts.liveness.without_quorum();
  parts.failovers.add_to(result, parts.measured.end);
  if (!node_traits(parts.scenario).have_roles) return result;
  explain_untested(parts.end_of_run(), result.rules);
  if (result.events.lost > 0) withhold_durability(result);
  result.excuses = parts.progress.excuses();
  result.settled_at_end = parts.liveness.ended_settled();
  result.halted = parts.facts.electorate.halted().has_value();
  return result;
}

}  // namespace sim
