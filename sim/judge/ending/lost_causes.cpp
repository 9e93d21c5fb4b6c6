#include "sim/judge/ending/lost_causes.hpp"

#include <algorithm>

namespace sim {

void LostCauses::on(const core::Record& record) {
  if (record.kind != core::Kind::submit || record.event == nullptr) return;
  submitted_.push_back({run_.history.find(record.id), {}, run_.nodes.state(record.node) != NodeState::down});
  for (const core::EventId cause : record.event->depends_on)
    submitted_.back().causes.push_back(run_.history.find(cause));
}

LostCauses::Waiting LostCauses::waiting(const BitSet& present) const {
  Waiting waiting;
  BitSet out_of_reach;  // the lost events, and those that wait
  const auto is_out_of_reach = [&](EventIndex cause) { return out_of_reach.has(cause); };
  for (const auto& [event, causes, was_received] : submitted_) {
    const EventFacts& facts = run_.history.facts(event);
    if (facts.seq != 0 || facts.acked != 0) waiting.nodes.erase(facts.by);
    if (facts.seq != 0 || facts.acked != 0 || facts.refused) continue;
    if (const auto cause = std::ranges::find_if(causes, is_out_of_reach); cause != causes.end() && was_received) {
      waiting.nodes.insert(facts.by);
      if (waiting.first_lost == 0) waiting.first_lost = *cause;
    }
    const bool is_lost = !was_received || run_.nodes.crashed_at(facts.by) >= facts.submitted || !present.has(facts.by);
    if (is_lost || waiting.nodes.has(facts.by)) out_of_reach.insert(event);
  }
  return waiting;
}

std::string LostCauses::text_of(const Waiting& waiting, const Names& names) const {
  const EventFacts& cause = run_.history.facts(waiting.first_lost);
  return "all nodes wait for a lost cause; the first is " + names.of(cause.id) + ", which was lost with " +
         names.of(cause.by);
}

}  // namespace sim
