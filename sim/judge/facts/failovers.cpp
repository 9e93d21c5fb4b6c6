#include "sim/judge/facts/failovers.hpp"

#include <algorithm>
#include <utility>

#include "sim/scenario/faults.hpp"

namespace sim {
namespace {

using core::Instant;
using core::Kind;

// Of the record of a fault or of its end.
Instant scheduled_time(const Fault& fault, const core::Record& record) {
  if (has_effect(fault.action, effect::kStopInTurn)) return record.at;
  const Instant origin = Instant{} + (record.kind == Kind::heal ? fault.lasts.value_or(Duration{}) : Duration{});
  if (const auto* at = std::get_if<At>(&fault.trigger)) return origin + at->at;
  const auto* every = std::get_if<Every>(&fault.trigger);
  if (every == nullptr) return record.at;
  const Instant first = origin + every->from;
  return first + every->every * ((record.at - first).ns / every->every.ns);
}

}  // namespace

void Failovers::on(const core::Record& record) {
  using enum Awaited::Change;
  if (record.kind == Kind::fault || record.kind == Kind::heal) return on_fault(record);
  if (record.node >= awaited_.size()) return;
  if (record.kind == Kind::crash || record.kind == Kind::pause) on_node(record, stop);
  if (record.kind == Kind::restart || record.kind == Kind::resume) on_node(record, start);
  if (record.kind == Kind::role && awaited_[record.node].change == orderly_stop) struck_.insert(record.at);
  if (record.kind == Kind::role && record.role == core::Role::leader) on_leader(record);
}

void Failovers::on_leader(const core::Record& record) {
  const Member old = run_.leader();
  if (old == core::kNobody || old == record.node || !run_.nodes.hangs(old)) return;
  if (run_.terms.epoch_of(old) == run_.terms.highest_epoch()) hung_.push_back({run_.nodes.stopped_at(old), record.at});
}

void Failovers::on_fault(const core::Record& record) {
  using enum Awaited::Change;
  const Fault* const fault =
      record.number < run_.scenario.faults.size() ? &run_.scenario.faults[record.number] : nullptr;
  const Instant due = fault == nullptr ? record.at : scheduled_time(*fault, record);
  note_due(record.at, due);
  if (record.kind == Kind::fault) struck_.insert(due);
  if (fault == nullptr || record.more == nullptr) return;
  const bool stops = has_effect(fault->action, effect::kStop | effect::kStopInTurn | effect::kPause);
  if (!stops && !has_effect(fault->action, effect::kStart | effect::kEndOthers)) return;
  Awaited::Change change = start;
  if (stops && record.kind == Kind::fault) change = has_effect(fault->action, effect::kSignal) ? orderly_stop : stop;
  for (const Member node : record.more->nodes)
    if (node < awaited_.size()) awaited_[node] = {change, due};
}

void Failovers::on_node(const core::Record& record, Awaited::Change change) {
  const Awaited awaited = std::exchange(awaited_[record.node], {});
  if (awaited.change == change)
    note_due(record.at, awaited.due);
  else if (change == Awaited::Change::stop)
    struck_.insert(due_time(record.at));
}

void Failovers::note_due(Instant at, Instant due) {
  if (at != due) late_.emplace(at, due);
}

Instant Failovers::due_time(Instant at) const {
  const auto late = late_.find(at);
  return late == late_.end() ? at : late->second;
}

bool Failovers::begins_with_strike(const Span& gap) const {
  const Instant due = due_time(gap.from);
  return (struck_.contains(due) || struck_.contains(gap.from)) && due != due_time(gap.to);
}

void Failovers::add_to(Judgement& judgement, Instant ended) const {
  const std::vector<Term>& terms = run_.terms.all();
  if (terms.empty()) return;
  const Instant elected = terms.front().from;
  judgement.first_election = elected - Instant{};
  const auto next_term = [&](Instant after) { return std::ranges::upper_bound(terms, after, {}, &Term::from); };
  const auto ends_with_old_leader = [&](const Span& gap) {
    const bool loses_quorum = std::ranges::binary_search(judgement.without_quorum, gap.to, {}, &Span::from);
    return next_term(gap.from) == next_term(gap.to) && !loses_quorum && gap.to != ended;
  };
  judgement.failovers = hung_;
  for (const Span& gap : judgement.leaderless) {
    if (gap.from < elected) continue;
    judgement.longest_later = std::max(judgement.longest_later, gap.length());
    judgement.later_in_all = judgement.later_in_all + gap.length();
    const bool is_counted = std::ranges::binary_search(hung_, gap.to, {}, &Span::to);
    if (!is_counted && begins_with_strike(gap) && !ends_with_old_leader(gap)) judgement.failovers.push_back(gap);
  }
  std::ranges::sort(judgement.failovers, {}, &Span::to);
  for (const Span& failover : judgement.failovers)
    judgement.longest_failover = std::max(judgement.longest_failover, failover.length());
  for (const Span& gap : judgement.without_quorum)
    if (gap.from >= elected) judgement.later_in_all = judgement.later_in_all + gap.length();
}

}  // namespace sim
