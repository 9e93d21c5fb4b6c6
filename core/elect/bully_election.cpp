#include "core/elect/bully_election.hpp"

#include <algorithm>
#include <utility>

#include "core/placement/link_fitness.hpp"

namespace core {
namespace {

// It leaves just the time to lead within three election timeouts, as `bully` demands.
Duration final_backoff(const Timing& timing) {
  return timing.election_timeout * 3 - std::max(timing.heartbeat_interval * 4, Duration::s(2));
}

}  // namespace

bool Electorate::has_slow_links(Member leader) const {
  const auto says_so = [&](Member peer) {
    const PeerView& view = peers.view(peer);
    return view.rate != 0 && view.leader == leader && peers.links().hears(peer) &&
           LinkFitness::is_slow(config, view.rate);
  };
  return says_so(leader) || (waits_for_leader && log.is_quorum(config, self, says_so));
}

bool Electorate::may_lead() const {
  if (!voters().has(self) || participation.recovering()) return false;
  const bool retiring = participation.retiring();
  return !(retiring || reserved) || !peers.another_can_lead(voters(), !retiring);
}

bool Electorate::is_outranked_by(Member peer) const {
  const bool candidate = participation.retiring() || !peers.view(peer).not_a_candidate;
  return candidate && voters().has(peer) && config.outranks(peer, self);
}

bool Electorate::is_bullied_by(Member peer) const {
  return is_outranked_by(peer) && (reserved || !is_reserved(peer));
}

bool Electorate::quorum_has_no_leader() const {
  return log.is_quorum(config, self,
                       [&](Member peer) { return peers.links().hears(peer) && peers.view(peer).leader == kNobody; });
}

BullyElection::BullyElection(const Config& config, Duration backoff)
    : asked_{config.size()},
      answered_{config.size()},
      failed_answerers_{config.size()},
      backoff_{.wait = backoff, .not_before = {}} {}

void BullyElection::start(const Context& c) {
  const bool first = backoff_.wait == Duration{};
  set_backoff(c, first ? c.config.timing.heartbeat_interval : backoff_.wait * 2);
}

void BullyElection::schedule(const Context& c, Instant at) const {
  c.timers.set_earlier(Timer::candidacy, std::max({at, c.now, next_round_, rival_until_}));
}

void BullyElection::on_leader_found(Member leader) {
  yield_to(kNobody, {});
  lost_leader_ = leader_gone_ = false;
  if (leader != last_gone_) last_gone_ = kNobody;
  if (std::exchange(leader_, leader) != leader) in_line_since_ = Instant::never();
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

void BullyElection::on_quorum(const Context& c, bool seen) {
  if (!seen)
    backoff_.quorum_since = Instant::never();
  else if (backoff_.quorum_since == Instant::never())
    backoff_.quorum_since = c.now;
}

void BullyElection::on_following(const Context& c, const Electorate& group, Member leader) {
  const bool outranks = c.config.takeover != Takeover::never && c.config.outranks(c.self, leader);
  // A higher node that says that it is fit uses up its time, even while this one is reserved.
  const auto is_ahead = [&](Member peer) {
    return group.is_outranked_by(peer) && !group.is_reserved(peer) && group.peers.links().two_way(peer);
  };
  const bool in_line =
      group.may_be_relieved(leader) || (outranks && (!group.reserved || group.voters().any_of(is_ahead)));
  if (in_line)
    in_line_since_ = std::min(in_line_since_, c.now);
  else if (in_line_since_ < c.now)  // it loses its place gradually: one trial or report may be chance
    in_line_since_ = in_line_since_ + c.config.timing.heartbeat_interval * 2;
  else
    in_line_since_ = Instant::never();
}

// A higher node may be unfit and unable to say so, since its heartbeats wait in its links.
bool BullyElection::has_its_turn(const Context& c, const Electorate& group, Member leader, bool patient) const {
  if (c.now < backoff_.not_before) return false;
  // In heartbeat intervals. Without takeovers, it costs no further term if a lower node is quicker. Beside a well
  // leader there is time for all trials of a distant node.
  const bool urgent = group.may_be_relieved(leader);
  const auto is_awaited = [&](Member peer) { return patient || group.is_bullied_by(peer); };
  const auto turn_of = [&](Member peer) {
    if (urgent && !is_awaited(peer)) return 0;
    if (urgent) return c.config.takeover == Takeover::never ? 1 : 3;
    return group.is_reserved(peer) ? 2 : 5;
  };
  // Turns stay where they are when the patience ends. Otherwise several would come at once.
  std::int64_t ahead = 0;
  bool waits = false;
  for (Member peer = 0; peer < group.config.size(); ++peer) {
    if (peer == leader || !group.is_outranked_by(peer)) continue;
    if (!group.peers.links().two_way(peer) || !group.peers.view(peer).sees_quorum) continue;
    ahead += turn_of(peer);
    waits = waits || is_awaited(peer);
  }
  const Timing& timing = c.config.timing;
  const Duration grace = urgent ? Duration{} : timing.election_timeout;
  if (waits && c.now < in_line_since_ + grace + timing.heartbeat_interval * ahead) return false;
  return group.sees_quorum() && !group.reserved && !group.participation.retiring();
}

bool BullyElection::takes_over(const Context& c, const Electorate& group, const FollowedLeader& leader, bool caught_up,
                               Instant fit_since) const {
  if (c.config.takeover == Takeover::never || !leader.trusted || !c.config.outranks(c.self, leader.leader))
    return false;
  // A reserved node may soon be fit. The leader is well, so this node gives it time: else there would be two takeovers.
  // Nodes that have failed together prove themselves together, those that were slow together are fit again together,
  // and those that have claimed in vain together may try again together, give or take a few heartbeats.
  const Timing& timing = c.config.timing;
  const Instant proved = backoff_.quorum_since + std::max(timing.election_timeout, backoff_.wait);
  const bool patient = c.now < std::max({proved, backoff_.not_before, fit_since}) + timing.heartbeat_interval * 3;
  // Likewise beside a new leader: a higher node may have failed its first trial only by chance.
  const bool is_new =
      std::cmp_less(leader.heartbeat_count, timing.election_timeout.ns * 2 / timing.heartbeat_interval.ns);
  if (!has_its_turn(c, group, leader.leader, patient || is_new)) return false;
  if (c.config.takeover == Takeover::eager) return caught_up || !backoff_.fetch_failed;
  return caught_up && backoff_.is_over(c.now);
}

// A leader that stays for some time has no need of a back-off any more. Heartbeats are counted, not time: it may have
// been asleep.
void BullyElection::on_leading(const Context& c, std::uint64_t count) {
  const Timing& timing = c.config.timing;
  const Duration awake =
      timing.heartbeat_interval * static_cast<std::int64_t>(std::min<std::uint64_t>(count, 1U << 20U));
  const bool well = c.now >= backoff_.quorum_since + timing.election_timeout * 3;
  if (awake >= timing.election_timeout * 2 && well && backoff_.wait != timing.heartbeat_interval)
    set_backoff(c, timing.heartbeat_interval);
  backoff_.fetch_failed = false;
}

// A node that has waited for two election timeouts, and soon fails again, waits as long as it may.
void BullyElection::on_takeover(const Context& c) {
  const Timing& timing = c.config.timing;
  if (backoff_.wait >= timing.election_timeout * 2) backoff_.wait = std::max(backoff_.wait, final_backoff(timing));
  set_backoff(c, backoff_.wait * 2);
}

void BullyElection::on_lead_lost(const Context& c) {
  if (backoff_.quorum_since != Instant::never()) backoff_.quorum_since = c.now;
}

void BullyElection::on_long_silence(const Context& c) {
  on_lead_lost(c);
  set_backoff(c, backoff_.wait * 2);
}

bool BullyElection::must_prove_itself(const Context& c) const {
  const bool failed_twice = backoff_.wait >= c.config.timing.heartbeat_interval * 4;
  return c.config.takeover == Takeover::caught_up && failed_twice && !backoff_.is_over(c.now);
}

void BullyElection::set_backoff(const Context& c, Duration wait) {
  const Timing& timing = c.config.timing;
  const Duration most = std::max(timing.election_timeout * 2, std::min(backoff_.wait, final_backoff(timing)));
  backoff_.wait = std::min(std::max(wait, timing.heartbeat_interval), most);
  write_backoff(c);
}

}  // namespace core
