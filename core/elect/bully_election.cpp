#include "core/elect/bully_election.hpp"

#include <algorithm>

namespace core {

BullyElection::BullyElection(const Config& config)
    : asked_{config.size()}, answered_{config.size()}, failed_answerers_{config.size()} {}

void BullyElection::schedule(const Context& c, Instant at) const {
  c.timers.set_earlier(Timer::candidacy, std::max({at, c.now, next_round_, rival_until_}));
}

void BullyElection::on_leader_found(Member leader) {
  yield_to(kNobody, {});
  lost_leader_ = leader_gone_ = false;
  if (leader != last_gone_) last_gone_ = kNobody;
  failed_answerers_.clear();
}

void BullyElection::delay_next_round(const Context& c, Rng& rng) {
  const std::int64_t half = c.config.timing.heartbeat_interval.ns / 2;
  const auto more = static_cast<std::int64_t>(rng.below(static_cast<std::uint64_t>(half)));
  next_round_ = std::max(next_round_, c.now + Duration{half + more});
}

bool BullyElection::stop_yielding_in_vain(const Electorate& group) {
  if (rival_ == kNobody || (!group.peers.links().suspects(rival_) && group.is_bullied_by(rival_))) return false;
  yield_to(kNobody, {});
  return true;
}

// A peer that has answered and does not lead may be fetching a long log. It would refuse the claim of this node. So if
// no quorum is left without it, the claim could only make the voters break off the transfer.
bool BullyElection::begin_round(const Context& c, Rng& rng, const Electorate& group) {
  const auto may_promise = [&](Member peer) {
    const bool refuses = failed_answerers_.has(peer) && group.is_bullied_by(peer) && group.peers.view(peer).sees_quorum;
    return group.peers.links().two_way(peer) && !refuses;
  };
  if (!group.log.is_quorum(c.config, c.self, may_promise)) failed_answerers_.clear();
  delay_next_round(c, rng);
  asked_.clear();
  answered_.clear();
  for (Member peer = 0; peer < c.config.size(); ++peer)
    if (group.is_bullied_by(peer) && !group.peers.links().suspects(peer) && !failed_answerers_.has(peer))
      asked_.insert(peer);
  return !asked_.empty();
}

void BullyElection::ask(const Context& c) const {
  for (Member peer = 0; peer < c.config.size(); ++peer)
    if (asked_.has(peer)) c.send(peer, Election{});
  c.timers.set(Timer::round, c.now + c.config.timing.answer_timeout);
}

// A peer that answers has election_timeout to become leader.
void BullyElection::on_answer(const Context& c, Member from) {
  if (failed_answerers_.has(from)) return;  // to an earlier round
  if (answered_.empty()) c.timers.set(Timer::round, c.now + c.config.timing.election_timeout);
  answered_.insert(from);
}

bool BullyElection::is_worth_waiting(const Electorate& group) const {
  const bool answered = !answered_.empty();
  return (answered ? answered_ : asked_).any_of([&](Member peer) {
    if (group.peers.links().suspects(peer) || !group.is_bullied_by(peer)) return false;
    return !answered || group.peers.view(peer).sees_quorum;
  });
}

bool BullyElection::finish_round(const Config& config) {
  for (Member peer = 0; peer < config.size(); ++peer)
    if (answered_.has(peer)) failed_answerers_.insert(peer);
  return answered_.empty();
}

void BullyElection::stop_round(const Context& c) {
  asked_.clear();
  answered_.clear();
  c.timers.stop(Timer::round);
}

}  // namespace core
