#include "sim/judge/facts/history.hpp"

#include <algorithm>

#include "core/base/rng.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

std::uint64_t fingerprint(const std::vector<core::EventId>& ids) {
  std::uint64_t sum = ids.size();
  for (const core::EventId id : ids) sum = core::mix64(core::mix64(sum ^ id.origin) + id.number);
  return sum;
}

History::History(std::size_t members, bool orders_may_differ)
    : facts_(1), origins_(members), nodes_(members), orders_may_differ_{orders_may_differ} {}

std::uint32_t History::origin_of(core::EventId id) {
  if (id.origin < nodes_.size()) return static_cast<std::uint32_t>(id.origin);
  const auto [found, fresh] = more_origins_.try_emplace(id.origin, static_cast<std::uint32_t>(origins_.size()));
  if (fresh) origins_.emplace_back();
  return found->second;
}

EventIndex History::index_of(core::EventId id) {
  const std::uint32_t origin = origin_of(id);
  EventIndex& index = origins_[origin].at(id.number);
  if (index == 0) {
    index = static_cast<EventIndex>(facts_.size());
    facts_.push_back({.id = id, .origin = origin});
  }
  return index;
}

EventIndex History::find(core::EventId id) const {
  if (id.origin < nodes_.size()) return origins_[id.origin].get(id.number);
  const auto found = more_origins_.find(id.origin);
  return found == more_origins_.end() ? 0 : origins_[found->second].get(id.number);
}

bool History::holds(core::Member node, core::EventId id) const {
  const EventIndex event = find(id);
  return event != 0 && holds(node, event);
}

BitSet History::order_at(core::Member node) const {
  const Node& state = nodes_[node];
  BitSet events;
  state.held.each([&](std::size_t event) {
    if (!state.different.contains(facts_[event].seq) && at(facts_[event].seq) == event) events.insert(event);
  });
  for (const auto& [seq, event] : state.different)
    if (state.held.has(event)) events.insert(event);
  return events;
}

bool History::decided(core::Member node, EventIndex event) const {
  const EventIndex rejection = facts_[event].rejected_by;
  return holds(node, event) || (rejection != 0 && holds(node, rejection));
}

std::uint64_t History::last_of_origin(core::Member node, EventIndex event) const {
  const std::vector<std::uint64_t>& last = nodes_[node].last;
  const std::uint32_t origin = facts_[event].origin;
  return origin < last.size() ? last[origin] : 0;
}

BitSet History::accepted(core::Instant latest, const BitSet& nodes) const {
  BitSet due;
  for (std::size_t event = 1; event < facts_.size(); ++event) {
    const EventFacts& facts = facts_[event];
    const bool accepted = !facts.forgotten && (!facts.id.of_client() || facts.acked != 0);
    if (facts.submitted <= latest && nodes.has(facts.by) && accepted) due.insert(event);
  }
  return due;
}

std::vector<EventIndex> History::undecided(core::Member node, const BitSet& due) const {
  std::vector<EventIndex> open;
  due.minus(nodes_[node].held).each([&](std::size_t event) {
    if (!decided(node, static_cast<EventIndex>(event))) open.push_back(static_cast<EventIndex>(event));
  });
  return open;
}

EventIndex History::first_after(core::Seq seq) const {
  EventIndex first = 0;
  for (EventIndex event = 1; event < facts_.size(); ++event)
    if (facts_[event].seq > seq && (first == 0 || facts_[event].seq < facts_[first].seq)) first = event;
  return first;
}

core::Seq History::reached_by(core::Instant at) const {
  core::Seq highest = 0;
  for (const EventFacts& facts : facts_)
    if (facts.delivered <= at) highest = std::max(highest, facts.seq);
  return highest;
}

core::Seq History::place(core::Member node, EventIndex event) const {
  if (!holds(node, event)) return 0;
  for (const auto& [seq, own] : nodes_[node].different)
    if (own == event) return seq;
  return facts_[event].seq;
}

void History::submit(const core::Record& record, EventIndex event) {
  EventFacts& facts = facts_[event];
  facts.by = record.node;
  facts.submitted = record.at;
  if (is_observed(record.id)) facts.origin = record.node;  // it was typed there
  if (record.event != nullptr) facts.causes = fingerprint(record.event->depends_on);
}

void History::deliver(const core::Record& record, EventIndex event) {
  const core::Member node = record.node;
  const core::Seq seq = record.seq;
  backlog_.on_deliver(record);
  EventIndex& first = order_.at(seq);
  if (first == 0) first = event;
  if (facts_[event].seq == 0) facts_[event].seq = seq, facts_[event].epoch = record.epoch;
  Node& state = nodes_[node];
  if (first != event) {
    state.different[seq] = event;
  } else if (!state.different.empty()) {
    state.different.erase(seq);
  }
  facts_[event].delivered = std::min(facts_[event].delivered, record.at);
  state.reached = std::max(state.reached, seq);
  state.next = seq + 1;
  state.is_blank = false;
  hold(state, event);
}

void History::forget(core::Member node) {
  nodes_[node].is_blank = true;
  for (std::size_t event = 1; event < facts_.size(); ++event) {
    EventFacts& facts = facts_[event];
    if (facts.by != node || facts.acked != 0 || decided(node, static_cast<EventIndex>(event))) continue;
    facts.forgotten = true;
  }
}

void History::hold(Node& node, EventIndex event) {
  node.held.insert(event);
  const EventFacts& facts = facts_[event];
  if (facts.origin >= node.last.size()) node.last.resize(facts.origin + std::size_t{1});
  node.last[facts.origin] = std::max(node.last[facts.origin], facts.id.number);
}

std::optional<core::Seq> History::restore(core::Member node, core::Seq applied) {
  Node& state = nodes_[node];
  state.held.clear();
  state.last.clear();
  state.next = applied + 1;
  if (applied > 0) state.is_blank = false;
  for (core::Seq seq = 1; seq <= applied && seq != 0; ++seq) {
    const auto own = state.different.find(seq);
    const EventIndex event = own == state.different.end() ? order_.get(seq) : own->second;
    if (event == 0) return seq;
    hold(state, event);
  }
  return std::nullopt;
}

}  // namespace sim
