#include "tools/runs/explain/evidence.hpp"

#include <algorithm>
#include <map>

#include "core/event/event.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

bool starts(const Record& record, core::Member node) {
  return record.node == node && (record.kind == Kind::start || record.kind == Kind::restart);
}

bool delivers(const Record& record, core::Member node) {
  return record.kind == Kind::deliver && record.node == node;
}

// The start of the incarnation of `node` that runs at `index`.
RecordIndex incarnation_start(const CausalGraph& graph, core::Member node, RecordIndex index) {
  const RecordIndex start = graph.last([&](const Record& r) { return starts(r, node); }, index);
  return start == kNoRecord ? 0 : start;
}

bool shows_leader(const Record& record, core::Epoch epoch) {
  const bool leads = record.kind == Kind::role && record.role == core::Role::leader;
  return (leads || record.kind == Kind::order) && record.epoch == epoch;
}

// Each of these functions finds the record that contradicts the one at `index`, where the judge found the violation.

RecordIndex other_leader(const CausalGraph& graph, RecordIndex index) {
  const Record& found = graph.at(index);
  return graph.first([&](const Record& r) { return shows_leader(r, found.epoch) && r.node != found.node; });
}

RecordIndex other_event_at_number(const CausalGraph& graph, RecordIndex index) {
  const Record& found = graph.at(index);
  return graph.first(
      [&](const Record& r) { return r.kind == Kind::deliver && r.seq == found.seq && r.id != found.id; });
}

RecordIndex previous_number(const CausalGraph& graph, RecordIndex index) {
  const core::Member node = graph.at(index).node;
  const auto counts = [&](const Record& r) {
    return delivers(r, node) || starts(r, node) || (r.kind == Kind::snapshot && r.node == node);
  };
  return graph.last(counts, index);
}

// The same event was submitted or delivered before, has another number elsewhere, or was rejected; or the other way
// round.
RecordIndex duplicate(const CausalGraph& graph, RecordIndex index) {
  const Record& found = graph.at(index);
  if (found.kind == Kind::submit)
    return graph.last([&](const Record& r) { return r.kind == Kind::submit && r.id == found.id; }, index);
  const core::EventId rejected = found.event != nullptr ? found.event->rejects : core::EventId{};
  const auto here = [&](const Record& r) { return delivers(r, found.node) && r.id == found.id; };
  const RecordIndex twice = graph.last(here, index, incarnation_start(graph, found.node, index));
  if (twice != kNoRecord) return twice;
  return graph.first([&](const Record& r) {
    if (r.kind != Kind::deliver || r.event == nullptr) return false;
    if (r.id == found.id) return r.seq != found.seq;
    const bool rejected_there = r.event->rejects.number != 0 && r.event->rejects == found.id;
    const bool rejects_it = rejected.number != 0 && (r.id == rejected || r.event->rejects == rejected);
    return rejected_there || rejects_it;
  });
}

RecordIndex later_event_of_origin(const CausalGraph& graph, RecordIndex index) {
  const Record& found = graph.at(index);
  const auto later = [&](const Record& r) {
    return delivers(r, found.node) && r.id.origin == found.id.origin && r.id.number > found.id.number;
  };
  return graph.last(later, index, incarnation_start(graph, found.node, index));
}

// The submission of the first cause that the node has not delivered.
RecordIndex missing_cause(const CausalGraph& graph, RecordIndex index) {
  const Record& found = graph.at(index);
  if (found.event == nullptr) return kNoRecord;
  for (const core::EventId cause : found.event->depends_on) {
    const auto delivered = [&](const Record& r) { return delivers(r, found.node) && r.id == cause; };
    if (graph.last(delivered, index) != kNoRecord) continue;
    return graph.first([&](const Record& r) { return r.kind == Kind::submit && r.id == cause; });
  }
  return kNoRecord;
}

// The `ack` of another event with this number, of this event with another number, or of an event that is rejected here.
RecordIndex broken_ack(const CausalGraph& graph, RecordIndex index) {
  const Record& found = graph.at(index);
  const core::EventId rejected = found.event != nullptr ? found.event->rejects : core::EventId{};
  if (found.kind == Kind::recv)  // the node found the violation itself
    return graph.last([&](const Record& r) { return r.kind == Kind::commit && r.node == found.node; }, index);
  return graph.first([&](const Record& r) {
    if (r.kind != Kind::ack || &r == &found) return false;
    const bool moved = r.id == found.id && r.seq != found.seq && r.seq != 0;
    const bool replaced = r.seq == found.seq && r.id != found.id;
    return moved || replaced || (rejected.number != 0 && r.id == rejected);
  });
}

RecordIndex higher_value_before(const CausalGraph& graph, RecordIndex index) {
  const Record& found = graph.at(index);
  const bool commits = found.kind == Kind::commit;
  const RecordIndex from = commits ? incarnation_start(graph, found.node, index) : 0;
  const auto higher = [&](const Record& r) {
    if (r.node != found.node || r.kind != found.kind) return false;
    return commits ? r.seq > found.seq : r.epoch > found.epoch;
  };
  return graph.last(higher, index, from);
}

}  // namespace

std::vector<RecordIndex> evidence_for(const CausalGraph& graph, RecordIndex violation) {
  using Contradicts = RecordIndex (*)(const CausalGraph&, RecordIndex);
  static const std::map<std::string, Contradicts> kContradicts{
      {"epoch_leader", other_leader},  {"prefix_agreement", other_event_at_number},
      {"no_gap", previous_number},     {"integrity", duplicate},
      {"fifo", later_event_of_origin}, {"causal", missing_cause},
      {"durability", broken_ack},      {"monotone", higher_value_before}};
  const Record& found = graph.at(violation);
  const auto contradicts = kContradicts.find(found.more->text);
  // The judge reads one record after another, so it found the violation at the last one before.
  const RecordIndex index = graph.last([](const Record& r) { return r.kind != Kind::violation; }, violation);
  // Some violations are found at the end of a period; then the record before them has nothing to do with it.
  if (contradicts == kContradicts.end() || index == kNoRecord || graph.at(index).at != found.at) return {};
  const RecordIndex other = contradicts->second(graph, index);
  std::vector<RecordIndex> evidence{index};
  if (other != kNoRecord) evidence.push_back(other);
  std::sort(evidence.begin(), evidence.end());
  return evidence;
}

}  // namespace tools
