#include "sim/judge/facts/group_facts.hpp"

namespace sim {

GroupFacts::GroupFacts(const Scenario& given)
    : RunFacts{given},
      known_losses{given.group.size()},
      electorate{given.group},
      connectivity{*this, electorate},
      held_up{*this, connectivity},
      history{given.group.size(), orders_may_differ(given)} {}

// A server that tells when it follows leads until then, whatever the epochs of others are.
Member GroupFacts::leader_of(const Component& component, const BitSet& troubled) const {
  const bool is_fenced = scenario.group.quorum == core::Quorum::majority && !scenario.observe.knows_followers();
  Member best = core::kNobody;
  for (const Member node : terms.leaders()) {
    const auto follows_another = [&](std::size_t i) { return terms.followed_by(static_cast<Member>(i)) != node; };
    const bool leads = nodes.runs(node) && nodes.hangs(node)
                           ? !component.members.minus(troubled).any(follows_another)
                           : component.members.has(node) && connectivity.reaches_quorum(node);
    if (!leads || (is_fenced && terms.epoch_of(node) != terms.highest_epoch())) continue;
    if (best == core::kNobody || terms.epoch_of(node) > terms.epoch_of(best)) best = node;
  }
  return best;
}

bool GroupFacts::is_sign_of_life(const core::Record& record) const {
  if (record.kind != core::Kind::recv || record.peer == record.node) return false;
  if (record.node >= scenario.group.size() || record.peer >= scenario.group.size()) return false;
  return !scenario.servers || type_of_message(record) == "UDP" || type_of_message(record) == "TCP";
}

void GroupFacts::note_removals(const core::Record& disturbance) {
  if (disturbance.kind == core::Kind::restart) removed.erase(disturbance.node);
  if (disturbance.kind != core::Kind::fault || !faults.all().back().type->has(effect::kRemove)) return;
  for (const Member node : faults.all().back().nodes) removed.insert(node);
}

}  // namespace sim
