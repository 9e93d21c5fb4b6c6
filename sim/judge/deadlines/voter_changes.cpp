#include "sim/judge/deadlines/voter_changes.hpp"

#include "sim/judge/deadlines/lost_votes.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {
namespace {

// A change is written four times in a row: a new epoch, the member's last events, the request, and the entry.
constexpr std::int64_t kWrites = 4;

}  // namespace

void VoterChanges::begin_period(const core::Record& disturbance) {
  removed_.clear();
  removed_at_ = disturbance.at;
  if (disturbance.kind != core::Kind::fault || !type_of(disturbance).has(effect::kRemove)) return;
  for (const Member member : disturbance.more->nodes) removed_.insert(member);
}

const char* VoterChanges::open_change(Member member, const Component& component) const {
  const Electorate& electorate = sources_.electorate;
  if (removed_.has(member) && electorate.voters().has(member)) return " has not been removed";
  if (!component.members.has(member) || electorate.may_lead(member)) return nullptr;
  return electorate.is_leaving(member) ? " has not left" : " has not got its vote";
}

bool VoterChanges::any_open() const {
  for (const Component& component : sources_.connectivity.components())
    for (Member member = 0; member < sources_.scenario.group.size() && component.majority; ++member)
      if (open_change(member, component) != nullptr) return true;
  return false;
}

std::optional<Exemption> VoterChanges::exemption(Member member, const Component& component, core::Instant at) const {
  const core::Config& group = sources_.scenario.group;
  BitSet others = sources_.electorate.voters();
  others.erase(member);
  if (component.highest == core::kNobody || component.members.count_common(others) < group.quorum_of(others.count()))
    return Exemption::no_quorum;
  const core::Instant settled = liveness_.settled_from();
  const core::Instant latest = at - (group.timing.election_timeout + group.timing.hold_timeout);
  if (settled >= latest) return Exemption::settling;
  Duration writing;
  component.members.each([&](std::size_t i) {
    writing = std::max(writing, std::min(fitness_.writing_time(static_cast<Member>(i)), at - core::Instant{}));
  });
  if (settled >= latest - writing * kWrites) return Exemption::slow_node;
  if (component.members.has(member) && fitness_.lagged_at(member, settled, at) >= latest - writing * kWrites)
    return Exemption::catching_up;
  // A removal waits for the members that the new quorum needs, and its request does not wait for long.
  const core::Instant needed_by =
      removed_.has(member) ? removed_at_ + group.timing.election_timeout * (LostVotes::kRequestLasts - 1) : latest;
  BitSet current;
  others.each([&](std::size_t i) {
    if (component.members.has(i) && fitness_.lagged_at(static_cast<Member>(i), settled, at) < needed_by)
      current.insert(i);
  });
  if (current.count() < group.quorum_of(others.count())) return Exemption::catching_up;
  return std::nullopt;
}

void VoterChanges::end_period(core::Instant at) {
  const core::Config& group = sources_.scenario.group;
  if (!liveness_.all_settled(at) || sources_.electorate.halted() || group.quorum != core::Quorum::majority) return;
  for (const Component& component : sources_.connectivity.components()) {
    for (Member member = 0; member < group.size() && component.majority; ++member) {
      const char* open = open_change(member, component);
      if (open == nullptr) continue;
      if (const auto why = exemption(member, component, at)) {
        findings_.skipped(Invariant::membership, *why);
        continue;
      }
      findings_.exercised(Invariant::membership);
      findings_.violated(Invariant::membership, at, [&] {
        return Names{group}.of(member) + open + " by " + in_seconds(at) + ", though the group has been settled since " +
               in_seconds(liveness_.settled_from());
      });
    }
  }
}

}  // namespace sim
