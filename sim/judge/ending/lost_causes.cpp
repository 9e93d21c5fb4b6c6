#include "sim/judge/ending/lost_causes.hpp"

namespace sim {

void LostCauses::on(const core::Record& record) {
  if (record.kind != core::Kind::submit || record.event == nullptr) return;
  if (run_.nodes.state(record.node) == NodeState::down) unreceived_.insert(run_.history.find(record.id));
  for (const core::EventId id : record.event->depends_on) {
    const EventIndex cause = run_.history.find(id);
    if (run_.history.facts(cause).seq == 0 && run_.history.facts(cause).acked == 0) early_causes_.insert(cause);
  }
}

std::string LostCauses::first_for(const BitSet& nodes, const Names& names) const {
  std::string text;
  early_causes_.any([&](std::size_t index) {
    const EventFacts& cause = run_.history.facts(static_cast<EventIndex>(index));
    if (cause.seq != 0 || cause.acked != 0 || cause.refused) return false;
    const bool has_died = unreceived_.has(index) || run_.nodes.crashed_at(cause.by) >= cause.submitted;
    if (!has_died && nodes.has(cause.by)) return false;
    text = "events wait for " + names.of(cause.id) + ", which was lost with " + names.of(cause.by);
    return true;
  });
  return text;
}

}  // namespace sim
