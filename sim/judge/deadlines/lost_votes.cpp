#include "sim/judge/deadlines/lost_votes.hpp"

#include "core/group/voters.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {

LostVotes::LostVotes(const GroupFacts& sources, const Fitness& fitness, Findings& findings)
    : sources_{sources}, fitness_{fitness}, findings_{findings} {}

// A request can wait in a bad link, at a paused node, or for a disk. A wrong clock lets it live longer.
bool LostVotes::may_delay_requests() const {
  if (sources_.connectivity.any_link_fault() || sources_.held_up.any() || fitness_.majority_is_troubled() ||
      fitness_.troubled().count() > 0)
    return true;
  for (Member node = 0; node < sources_.scenario.group.size(); ++node)
    if (sources_.nodes.state(node) == NodeState::paused || sources_.conditions.has_disk_fault(node) ||
        !sources_.conditions.clock_is_right(node))
      return true;
  return false;
}

void LostVotes::on_disturbance(const core::Record& record) {
  if (!requests_.empty() && may_delay_requests()) delayed_until_ = record.at;
  if (record.kind == core::Kind::leave) leavers_.insert(record.node);
  if (record.kind == core::Kind::fault && type_of(record).has(effect::kRemove))
    for (const Member member : record.more->nodes) requests_[member] = record.at;
}

// The last repeat of a request has one more election timeout to arrive.
void LostVotes::on_order(const core::Record& record) {
  if (record.event == nullptr || !core::changes_voters(*record.event)) return;
  if (may_delay_requests()) delayed_until_ = record.at;
  const Duration timeout = sources_.scenario.group.timing.election_timeout;
  BitSet& members = dispensable_[{record.epoch, record.seq}] = leavers_;
  for (const auto& [member, asked] : requests_)
    if (record.at <= std::max(asked, delayed_until_) + timeout * (kRequestLasts + 1)) members.insert(member);
}

void LostVotes::on_voters(const core::Record& delivery) {
  const core::Config& group = sources_.scenario.group;
  const core::MemberSet after = core::voters_in(delivery.event->payload, group.size());
  const auto ordered = dispensable_.extract({delivery.epoch, delivery.seq});
  for (Member member = 0; member < group.size(); ++member) {
    if (sources_.electorate.voters().has(member) == after.has(member)) continue;
    if (after.has(member)) {
      if (!sources_.electorate.is_leaving(member)) leavers_.erase(member);
      continue;
    }
    const auto request = requests_.extract(member);
    if (!ordered || ordered.mapped().has(member)) continue;  // a live leader may be killed before it has told of it
    findings_.violated(Invariant::membership, delivery.at, [&] {
      return Names{group}.of(member) + " loses its vote, though " +
             (request ? "the request of " + in_seconds(request.mapped()) + " had expired"
                      : "nobody has asked for that");
    });
  }
}

}  // namespace sim
