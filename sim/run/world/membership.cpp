#include "sim/run/world/membership.hpp"

#include <utility>

#include "sim/run/world/resolved_fault.hpp"
#include "sim/run/world/target_resolver.hpp"

namespace sim {

void MembershipDriver::schedule() {
  for (std::size_t i = 0; i < scenario_.membership.size(); ++i)
    timeline_.push(
        {core::Instant{} + scenario_.membership[i].at, Due::Kind::membership, 0, 0, static_cast<std::uint32_t>(i)});
}

void MembershipDriver::on_due(const Due& due) {
  const MembershipChange& item = scenario_.membership[due.arg];
  const std::vector<NodeStatus> statuses = machines_.statuses();
  const core::Rng rng = core::Rng::stream(seed_, core::Purpose::membership, {due.arg});
  const Members members = TargetResolver(scenario_.group, statuses, core::kNobody, rng).find(item.who);
  if (decisions_ != nullptr) log(item, members);
  for (const Member member : members) {
    const ProcessState state = machines_.state(member);
    if (item.kind == MembershipChange::Kind::join && state == ProcessState::down) machines_.join(member);
    if (item.kind == MembershipChange::Kind::leave && state == ProcessState::up) machines_.leave(member);
  }
}

// A member that has not joined yet cannot leave. It is left out of the log: a scenario in which it is named as leaving
// would take it for a founder.
void MembershipDriver::log(const MembershipChange& item, Members members) {
  std::erase_if(members, [&](Member member) {
    return item.kind == MembershipChange::Kind::leave && !scenario_.group.members[member].founder &&
           machines_.state(member) != ProcessState::up;
  });
  if (!members.empty())
    decisions_->membership.push_back(
        {.kind = item.kind, .who = named(members), .at = timeline_.now() - core::Instant{}});
}

}  // namespace sim
