#include "sim/judge/facts/fault_spans.hpp"

#include <algorithm>
#include <functional>

namespace sim {

using core::Instant;

namespace {

constexpr FaultEffects kOfProcess = effect::kStop | effect::kStopInTurn;
constexpr FaultEffects kOfLinks = effect::kCloseLinks | effect::kDegradeLinks;

const core::Details& details_of(const core::Record& record) {
  static const core::Details none;
  return record.more == nullptr ? none : *record.more;
}

Members ascending(Members members) {
  std::ranges::sort(members);
  return members;
}

// The members that a target of a link fault has meant. Traces of earlier releases have not `recorded` them. Where a
// word then says less than the record, all that the record names: so more links count as changed than were.
Members meant_by(const Target& target, const Members& recorded, const Members& struck, Member leader) {
  if (!recorded.empty()) return recorded;
  Members members;
  for (const Atom& atom : target) {
    if (atom.who != Atom::Who::member && atom.who != Atom::Who::leader) return struck;
    members.push_back(atom.who == Atom::Who::leader ? leader : atom.member);
  }
  return ascending(std::move(members));
}

Links degraded_by(const FaultSpan& span, Member leader) {
  const auto* const link = span.fault == nullptr ? nullptr : std::get_if<LinkFault>(&span.fault->action);
  if (link == nullptr) return {};
  return links_between(meant_by(link->from, span.senders, span.nodes, leader),
                       meant_by(link->to, span.receivers, span.nodes, leader), link->both);
}

// A partition or an isolation also closes the links of nodes that it does not name. Its record has them among all
// closed links.
BitSet ends_of_links_of(const FaultSpan& span, const Links& closed) {
  BitSet ends;
  if (span.type->has(effect::kDegradeLinks) || std::holds_alternative<Cut>(span.type->blank)) {
    for (const Member node : span.nodes) ends.insert(node);
  } else if (span.type->has(effect::kCloseLinks)) {
    for (const core::Link link : closed) ends.insert(link.from);
  }
  return ends;
}

// Null: the fault has not struck the node.
auto* end_at(auto& span, Member node) {
  const auto place = std::ranges::lower_bound(span.nodes, node);
  const bool is_struck = place != span.nodes.end() && *place == node;
  return is_struck ? &span.ends[static_cast<std::size_t>(place - span.nodes.begin())] : nullptr;
}

void close_span(FaultSpan& span, Instant at, FaultSpan::End by) {
  span.to = at;
  span.ended_by = by;
  span.links = Links{};
  for (Instant& end : span.ends) end = std::min(end, at);
}

}  // namespace

Members FaultSpan::nodes_in_force() const {
  Members left;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (ends[i] == Instant::never()) left.push_back(nodes[i]);
  return left;
}

void FaultSpans::on_fault(const core::Record& record, Member leader) {
  const core::Details& more = details_of(record);
  FaultSpan& span = all_.emplace_back();
  span.from = record.at;
  span.to = Instant::never();
  span.item = record.number;
  span.type = &type_of(record, scenario_);
  if (action_of(record, scenario_) != nullptr) span.fault = &scenario_.faults[record.number];
  span.nodes = ascending(more.nodes);
  span.senders = more.senders;
  span.receivers = more.receivers;
  span.ends.assign(span.nodes.size(), Instant::never());
  span.links = degraded_by(span, leader);
  span.ends_of_links = ends_of_links_of(span, more.closed);
  if (span.fault != nullptr && span.fault->lasts) span.due = record.at + *span.fault->lasts;

  just_ended_.clear();
  if (!span.type->has(effect::kSignal)) end_others(span);  // a paused node outlasts SIGTERM
  if (span.type->has(effect::kLasting | kOfProcess))
    in_force_.push_back(&span);
  else
    close_span(span, record.at, FaultSpan::End::at_once);
}

// `calm` ends a fault of links only where both ends are its own, and lets no `for` run out afterwards.
void FaultSpans::end_others(const FaultSpan& ending) {
  using End = FaultSpan::End;
  const End by = ending.type->has(effect::kHeal) ? End::heal : ending.type->has(effect::kCalm) ? End::calm : End::node;
  const auto is_ended = [&](const FaultSpan* span) { return ending.type->has(span->type->ended_by()); };
  const auto is_own = [&](std::size_t node) {
    return by == End::heal || std::ranges::binary_search(ending.nodes, node);
  };
  if (by != End::node) std::erase_if(overtaken_, is_ended);
  for (FaultSpan* const span : in_force_) {
    if (!is_ended(span)) continue;
    if (by == End::calm) span->due = Instant::never();
    bool is_changed = false;
    if (span->type->has(kOfLinks)) {
      is_changed = std::erase_if(span->links, [&](core::Link one) { return is_own(one.from) && is_own(one.to); }) > 0;
      if (!span->ends_of_links.any(std::not_fn(is_own))) close_span(*span, ending.from, by);
    } else {
      is_changed = end_at_nodes(*span, by == End::heal ? span->nodes : ending.nodes, ending.from, by);
    }
    if (is_changed || !span->is_in_force()) just_ended_.push_back(span);
  }
  drop_closed();
}

void FaultSpans::on_heal(const core::Record& record) {
  const Members nodes = ascending(details_of(record).nodes);
  const auto is_it = [&](const FaultSpan* span) { return span->item == record.number && span->nodes == nodes; };
  just_ended_.clear();
  if (const auto over = std::ranges::find_if(overtaken_, is_it); over != overtaken_.end()) {
    overtaken_.erase(over);
  } else if (const auto ended = std::ranges::find_if(in_force_, is_it); ended != in_force_.end()) {
    just_ended_.push_back(*ended);
    close_span(**ended, record.at, FaultSpan::End::its_time);
    in_force_.erase(ended);
  }
}

void FaultSpans::on_crash(Member node, Instant at) {
  for (FaultSpan* const span : in_force_)
    if (span->type->has(effect::kPause)) end_at_nodes(*span, {node}, at, FaultSpan::End::node);
  drop_closed();
}

// In a live run, the start of a process may be recorded after the next fault that stops it.
void FaultSpans::on_start(Member node, Instant at, Instant down_since) {
  for (FaultSpan* const span : in_force_)
    if (span->type->has(kOfProcess) && span->from <= down_since) end_at_nodes(*span, {node}, at, FaultSpan::End::node);
  drop_closed();
}

// False: it was in force at none of them.
bool FaultSpans::end_at_nodes(FaultSpan& span, const Members& nodes, Instant at, FaultSpan::End by) {
  bool is_changed = false;
  for (const Member node : nodes) {
    Instant* const end = end_at(span, node);
    if (end == nullptr || *end != Instant::never()) continue;
    *end = at;
    is_changed = true;
  }
  if (std::ranges::count(span.ends, Instant::never()) > 0) return is_changed;
  close_span(span, at, by);
  if (by == FaultSpan::End::node && span.due != Instant::never()) overtaken_.push_back(&span);
  return is_changed;
}

void FaultSpans::drop_closed() {
  std::erase_if(in_force_, std::not_fn(&FaultSpan::is_in_force));
}

bool FaultSpans::any_in_force(FaultEffects effects) const {
  return std::ranges::any_of(in_force_, [&](const FaultSpan* span) { return span->type->has(effects); });
}

Span FaultSpans::last_trouble(Member node, FaultEffects effects) const {
  Span last;
  for (const FaultSpan& span : all_) {
    const Instant* const end = span.type->has(effects) ? end_at(span, node) : nullptr;
    if (end == nullptr) continue;
    if (last.to <= span.from) last.from = span.from;
    last.to = std::max(last.to, *end == Instant::never() ? span.due : *end);
  }
  return last;
}

Instant FaultSpans::last_end() const {
  Instant last;
  for (const FaultSpan& span : all_) {
    const Instant end = span.is_in_force() ? span.due : span.to;
    if (span.ended_by != FaultSpan::End::at_once) last = std::max(last, end == Instant::never() ? span.from : end);
  }
  return last;
}

}  // namespace sim
