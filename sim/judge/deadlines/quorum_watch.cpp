#include "sim/judge/deadlines/quorum_watch.hpp"

#include <algorithm>
#include <utility>

#include "sim/scenario/link_kinds.hpp"

namespace sim {

QuorumWatch::QuorumWatch(const GroupFacts& sources)
    : sources_{sources}, finder_{sources}, limits_{sources.scenario, sources.conditions} {}

bool QuorumWatch::on_role(const core::Record& record) {
  using core::Role;
  const bool was_distant = is_distant(record.node);
  const bool stands = record.role == Role::leader || record.role == Role::claiming || record.role == Role::electing;
  stands ? candidates_.insert(record.node) : candidates_.erase(record.node);
  return record.role == Role::leader || was_distant != is_distant(record.node);
}

QuorumChange QuorumWatch::update() {
  QuorumChange change;
  change.before = std::exchange(quorum_, {});
  if (!sources_.electorate.halted()) quorum_ = finder_.find(leader()).value_or(WellQuorum{});
  change.formed = std::exchange(size_, static_cast<std::int64_t>(members().count())) == 0 && exists();
  change.left = change.before.members.minus(members());
  change.joined = members().minus(change.before.members);
  find_members_under_any_load();

  const BitSet was_reached = std::exchange(reached_, members()), was_cut_off = std::exchange(cut_off_, {});
  for (std::size_t i = 0; i < sources_.scenario.group.size(); ++i) {
    const auto node = static_cast<Member>(i);
    if (has(node) || !sources_.nodes.runs(node)) continue;
    if (members().any([&](std::size_t member) { return linked(node, member); })) reached_.insert(node);
    if (is_distant(node)) add_links_of(node);
  }
  change.lost = was_reached.minus(reached_);
  change.back = reached_.minus(was_reached);
  change.cut_off = cut_off_.minus(was_cut_off);
  return change;
}

void QuorumWatch::find_members_under_any_load() {
  under_any_load_ = members();
  if (sources_.electorate.halted() || (exists() && !sources_.scenario.expect.acked_within)) return;
  if (const auto found = finder_.find(leader(), WellQuorumFinder::Spare::thinned_links))
    found->members.each([&](std::size_t member) { under_any_load_.insert(member); });
}

void QuorumWatch::add_links_of(Member leader) {
  members().each([&](std::size_t i) {
    const auto member = static_cast<Member>(i);
    if (!linked(leader, member)) cut_off_.insert(member);
    if (!carries_load(leader, member)) return;
    const Conditions::LinkQuality link = sources_.conditions.between(leader, member);
    const Duration longest =
        std::max(timing().election_timeout / 2, timing().heartbeat_interval * 2);  // or it is replaced
    quorum_.pace = std::max(quorum_.pace, std::min(link.round_trip, longest));
    quorum_.add_loss_and_bandwidth(link);
  });
}

bool QuorumWatch::is_distant(Member node) const {
  return !has(node) && candidates_.has(node) && reaches(node) && sources_.connectivity.live(node);
}

bool QuorumWatch::is_slow(Member node) const {
  return reaches(node) &&
         members().any([&](std::size_t i) { return !finder_.are_quick(node, static_cast<Member>(i)); });
}

bool QuorumWatch::has_only_wrong_clock(Member node) const {
  const Connectivity& links = sources_.connectivity;
  return !sources_.conditions.clock_is_right(node) && links.live(node) && links.all_open() && links.clean() &&
         !is_slow(node);
}

bool QuorumWatch::has_only_standbys() const {
  const auto has_rank = [&](std::size_t node) { return !sources_.scenario.group.members[node].standby; };
  return exists() && !members().any(has_rank) && reached_.any([&](std::size_t node) {
    const bool keeps_lead = has_rank(node) || node == leader();
    return keeps_lead && sources_.electorate.remembering().has(node) && is_slow(static_cast<Member>(node));
  });
}

bool QuorumWatch::carries_load(Member a, Member b) const {
  return sources_.conditions.between(a, b).bits_per_second >= finder_.load_bits_per_second() * kThickLink.times_load;
}

bool QuorumWatch::linked(std::size_t a, std::size_t b) const {
  const auto one = static_cast<Member>(a), other = static_cast<Member>(b);
  return sources_.connectivity.open({one, other}) && sources_.connectivity.open({other, one});
}

}  // namespace sim
