#include "core/elect/start_doubt.hpp"

#include "core/step/claim_timeout.hpp"

namespace core {
namespace {

// At a first start, all logs are empty.
bool any_has_restarted(const Electorate& group, bool has_followed) {
  if (group.config.quorum == Quorum::none) return false;
  if (!has_followed && group.log.entries().size() > 0) return true;
  return group.peers.any_has_restarted() && group.voters().any_of([&](Member peer) {
    return group.peers.links().hears(peer) && group.peers.view(peer).has_restarted();
  });
}

bool all_have_restarted(const Electorate& group) {
  return any_has_restarted(group, false) && !group.voters().any_of([&](Member peer) {
    return group.peers.links().hears(peer) && group.peers.view(peer).has_followed;
  });
}

// One that has lost its state has nothing to tell.
bool is_witness(const Electorate& group, Member peer) {
  const bool recovers = group.peers.links().hears(peer) && group.peers.view(peer).not_a_candidate;
  return peer != group.self && group.voters().has(peer) && (!recovers || group.peers.links().two_way(peer));
}

}  // namespace

void StartDoubt::update(const Context& c, const Electorate& group) {
  const bool has_waited = std::exchange(waits_, false);
  missing_.clear();
  if (!group.sees_quorum()) return;
  if (!until_) until_ = c.now + patience(c.config.timing);
  if (!all_have_restarted(group)) return;
  for (Member peer = 0; peer < c.config.size(); ++peer)
    if (is_witness(group, peer) && !group.peers.links().two_way(peer)) missing_.push_back(peer);
  waits_ = !missing_.empty() && c.now < *until_;
  if (waits_ && !has_waited)
    c.out.fact(Record{.kind = Kind::log, .node = c.self},
               Details{.text = "waits for the missing voters: the whole group has started again"});
}

// A voter that is not suspected may only be reconnecting. Those that have promised wait for a whole claim_timeout, and
// for twice that in the next claim: so a voter that is known to have a better log may cost one claim. A restarted
// claimant has all its patience for that one: after a power failure, connections to it take seconds to come back.
std::optional<EpochClaim::Witnesses> StartDoubt::witnesses(const Context& c, const Electorate& group,
                                                           bool has_followed) const {
  if (!any_has_restarted(group, has_followed)) return std::nullopt;
  const bool all_are_here = missing_.empty() && all_have_restarted(group);
  EpochClaim::Witnesses awaited;
  for (Member peer = 0; peer < c.config.size(); ++peer) {
    if (!is_witness(group, peer) || group.peers.links().suspects(peer)) continue;
    const bool is_better = group.peers.view(peer).last > group.log.entries().last();
    awaited[peer] = c.now + claim_timeout(c.config.timing) / 4 * (is_better ? 6 : 3);
    if (!has_followed && until_ && (is_better || all_are_here)) awaited[peer] = std::max(awaited[peer], *until_);
  }
  return awaited;
}

}  // namespace core
