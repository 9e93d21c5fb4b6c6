#include "sim/judge/ending/debts.hpp"

#include <algorithm>

#include "sim/base/text/words.hpp"
#include "sim/judge/facts/parts.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {

using core::Kind;

Debts::Debts(const GroupFacts& run, const Names& names)
    : run_{run},
      names_{names},
      nodes_(run.scenario.group.size()),
      knows_events_{judges_order(*run.scenario.test) || run.scenario.observe.names_events() ||
                    types_events(run.scenario)},
      may_skip_{std::ranges::count(run.scenario.expect.tolerated, "no_gap") > 0 ||
                std::ranges::count(run.scenario.expect.violations, "no_gap") > 0} {}

// With clients, `agreement` is about the inside of a system that they judge by its answers.
void Debts::on(const core::Record& record) {
  Node& node = nodes_[record.node];
  if (record.kind == Kind::start || record.kind == Kind::restart) {
    node.shown.clear();
    node.highest_shown = 0;
  } else if (record.kind == Kind::ack || (record.kind == Kind::submit && is_observed(record.id))) {
    node.shown.insert(run_.history.find(record.id));
  } else if (record.kind == Kind::deliver) {
    on_delivery(record);
  } else if (record.kind == Kind::log && record.seq != 0 && !has_clients(run_.scenario) && !knows_events_) {
    may_skip_ = may_skip_ || record.seq > node.reached + 1;  // no rule forbids it here
    on_delivery(record);
  }
}

void Debts::on_delivery(const core::Record& record) {
  Node& node = nodes_[record.node];
  ++deliveries_;
  deliverers_.insert(record.node);
  node.reached = std::max(node.reached, record.seq);
  if (!is_frozen_) node.highest_shown = std::max(node.highest_shown, record.seq);
  if (!knows_events_) return;
  const EventIndex event = run_.history.find(record.id);
  node.delivered.insert(event);
  if (!is_frozen_) node.shown.insert(event);
}

std::string Debts::open_in(const BitSet& side) const {
  if (knows_events_) return lacking_events(side);
  return may_skip_ ? "" : lacking_numbers(side);
}

BitSet Debts::bystanders(const BitSet& nodes) const {
  BitSet found;
  nodes.each([&](std::size_t node) {
    if (deliveries_ > 0 && !is_expected_among(deliverers_, static_cast<Member>(node), run_.scenario))
      found.insert(node);
  });
  return found;
}

std::string Debts::if_silent(Member node) const {
  if (deliveries_ == 0 || deliverers_.has(node)) return "";
  return " (a node that is not meant to deliver needs a command of its own)";
}

std::string Debts::text_of(const EventFacts& event) const {
  if (!is_observed(event.id) || event.seq != 0) return names_.of(event.id);
  return names_.of(event.id) + ", which was typed at " + names_.of(event.by) + " at " + in_seconds(event.submitted) +
         " and is delivered nowhere";
}

std::string Debts::lacking_events(const BitSet& side) const {
  BitSet owed;
  side.each([&](std::size_t member) { owed.add(nodes_[member].shown); });
  const std::size_t all = owed.count();
  if (may_skip_) side.each([&](std::size_t member) { owed = owed.minus(nodes_[member].delivered); });
  Member last = core::kNobody;  // the furthest behind
  BitSet lacking;
  side.minus(bystanders(side)).each([&](std::size_t member) {
    BitSet own = owed.minus(nodes_[member].delivered);
    if (own.count() <= lacking.count()) return;
    last = static_cast<Member>(member);
    lacking = std::move(own);
  });
  std::string text;
  lacking.any([&](std::size_t first) {
    text = names_.of(last) + " lacks " + std::to_string(lacking.count()) + " of " + counted(all, "event") +
           ", the first " + text_of(run_.history.facts(static_cast<EventIndex>(first))) + if_silent(last);
    return true;
  });
  return text;
}

std::string Debts::lacking_numbers(const BitSet& side) const {
  Member furthest = core::kNobody;
  core::Seq owed = 0;
  side.each([&](std::size_t member) {
    if (nodes_[member].highest_shown <= owed) return;
    furthest = static_cast<Member>(member);
    owed = nodes_[member].highest_shown;
  });
  std::string text;
  side.minus(bystanders(side)).any([&](std::size_t index) {
    const auto member = static_cast<Member>(index);
    if (nodes_[member].reached < owed)
      text = names_.of(member) + " has delivered " + std::to_string(nodes_[member].reached) + " of the " +
             counted(owed, "event") + " that " + names_.of(furthest) + " has" + if_silent(member);
    return !text.empty();
  });
  return text;
}

}  // namespace sim
