#include "sim/judge/safety/membership.hpp"

#include <algorithm>
#include <utility>

#include "core/group/voters.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {

MembershipChecker::MembershipChecker(const Scenario& scenario, const History& history, Findings& findings)
    : scenario_{scenario}, history_{history}, findings_{findings} {
  for (const core::MemberInfo& member : scenario.group.members)
    members_.push_back({.votes = member.founder, .keeps_vote = member.founder});
}

void MembershipChecker::on(const core::Record& record) {
  if (record.kind == core::Kind::fault && type_of(record).has(effect::kRemove))
    for (const core::Member member : record.more->nodes)
      if (member < members_.size()) members_[member].removed = record.at;
  if (record.kind == core::Kind::restart && !members_[record.node].votes) members_[record.node].restarted = record.at;
  // Only a learner asks for a vote. Otherwise that answers a JOIN from before the restart, and a LEAVE may follow it.
  if (record.kind == core::Kind::role && record.role == core::Role::learner)
    members_[record.node].rejoins = members_[record.node].restarted;
  if (record.kind == core::Kind::restart) members_[record.node].keeps_vote = members_[record.node].votes;
  if (record.kind == core::Kind::crash && record.left) on_left(record);
  if (record.kind != core::Kind::leave) return;
  findings_.exercised(Invariant::membership);
  if (was_asked(record.node, record.at)) return;
  findings_.violated(Invariant::membership, record.at, [&] {
    return Names(scenario_.group).of(record.node) + " leaves the group, though nobody has asked it to or removed it";
  });
}

// The only voter has nobody to ask.
void MembershipChecker::on_left(const core::Record& record) {
  const Names names{scenario_.group};
  if (members_[record.node].keeps_vote && std::ranges::count(members_, true, &Requests::votes) > 1)
    findings_.violated(Invariant::membership, record.at,
                       [&] { return names.of(record.node) + " stops as if it had left, but still has its vote"; });
  BitSet only;
  only.insert(record.node);
  std::vector<EventIndex> open = history_.undecided(record.node, history_.accepted(record.at, only));
  // An earlier process may have answered it.
  std::erase_if(open, [&](EventIndex event) {
    const EventFacts& facts = history_.facts(event);
    return facts.refused || (facts.seq != 0 && facts.seq <= history_.reached(record.node));
  });
  if (open.empty()) return;
  findings_.violated(Invariant::membership, record.at, [&] {
    return names.of(record.node) + " has left before its event " + names.of(history_.facts(open.front()).id) +
           " was decided";
  });
}

void MembershipChecker::on_voters(const core::Record& delivery) {
  findings_.exercised(Invariant::membership);
  const core::MemberSet voters = core::voters_in(delivery.event->payload, members_.size());
  for (core::Member member = 0; member < members_.size(); ++member) {
    Requests& requests = members_[member];
    const bool voted = std::exchange(requests.votes, voters.has(member));
    if (requests.votes && !voted) requests.used_up = requests.rejoins;
    if (!requests.votes) requests.keeps_vote = false;
  }
}

// No record tells whom a word such as `leader` has meant in a `leave`, so it counts for any member.
bool MembershipChecker::was_asked(core::Member member, core::Instant now) const {
  const Requests& requests = members_[member];
  const auto may_mean = [&](const Atom& atom) { return atom.who != Atom::Who::member || atom.member == member; };
  const auto asks = [&](const MembershipChange& change) {
    const core::Instant at = core::Instant{} + change.at;
    return change.kind == MembershipChange::Kind::leave && at >= requests.used_up && at <= now &&
           std::ranges::any_of(change.who, may_mean);
  };
  const auto asks_by_step = [&](const PlannedStep& planned) {
    return planned.step.kind == Step::Kind::leave && planned.step.node == member;
  };
  return requests.removed >= requests.used_up || std::ranges::any_of(scenario_.membership, asks) ||
         std::ranges::any_of(scenario_.steps, asks_by_step);
}

}  // namespace sim
