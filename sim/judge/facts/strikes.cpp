#include "sim/judge/facts/strikes.hpp"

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

void Strikes::on(const core::Record& record) {
  using enum Awaited::Change;
  if (record.kind == Kind::fault || record.kind == Kind::heal) return on_fault(record);
  if (record.node >= awaited_.size()) return;
  if (record.kind == Kind::crash || record.kind == Kind::pause) on_node(record, stop);
  if (record.kind == Kind::restart || record.kind == Kind::resume) on_node(record, start);
  if (record.kind == Kind::role && awaited_[record.node].change == orderly_stop) struck_.insert(record.at);
}

void Strikes::on_fault(const core::Record& record) {
  using enum Awaited::Change;
  const Fault* const fault = record.number < scenario_.faults.size() ? &scenario_.faults[record.number] : nullptr;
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

void Strikes::on_node(const core::Record& record, Awaited::Change change) {
  const Awaited awaited = std::exchange(awaited_[record.node], {});
  if (awaited.change == change)
    note_due(record.at, awaited.due);
  else if (change == Awaited::Change::stop)
    struck_.insert(due_time(record.at));
}

void Strikes::note_due(Instant at, Instant due) {
  if (at != due) late_.emplace(at, due);
}

Instant Strikes::due_time(Instant at) const {
  const auto late = late_.find(at);
  return late == late_.end() ? at : late->second;
}

bool Strikes::has_caused(const Span& span) const {
  const Instant due = due_time(span.from);
  return (struck_.contains(due) || struck_.contains(span.from)) && due != due_time(span.to);
}

}  // namespace sim
