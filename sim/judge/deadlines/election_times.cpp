#include "sim/judge/deadlines/election_times.hpp"

#include <algorithm>
#include <utility>

namespace sim {

using core::Instant;

void ElectionTimes::on_change(const QuorumChange& change, Instant at) {
  // Nobody gives up a node that fails for such a short time: its last heartbeat may have come just before.
  const Duration unnoticed = quorum_.sources().conditions.suspicion_timeout() + quorum_.timing().heartbeat_interval * 2;
  change.left.each([&](std::size_t i) { nodes_[i].failures.on_failure(at); });
  change.lost.each([&](std::size_t i) { nodes_[i].reached_until = at; });
  change.joined.each([&](std::size_t i) {
    nodes_[i].claimed = nodes_[i].led = false;
    nodes_[i].failures.on_return(at, unnoticed);
  });
  if (!quorum_.exists()) return;
  const Duration wait = quorum_.sources().electorate.wait_after_restart(quorum_.members());
  if (change.formed || (wait > Duration{} && (change.joined.count() > 0 || change.left.count() > 0)))
    allow_election(at + wait);
  quorum_.candidates().minus(quorum_.members()).each([&](std::size_t i) {
    const auto node = static_cast<Member>(i);
    const bool comes_or_goes = change.left.has(node) || change.back.has(node);
    const bool turns_slow = quorum_.is_slow(node) && !slow_.has(node) && !comes_or_goes && !fails_often(node, at);
    if (change.formed || turns_slow || (comes_or_goes ? !fails_often(node, at) : change.lost.has(node)))
      allow_replacement(node, at);
  });
  // A leader that fails just as it steps down has told nobody, so its followers still have to notice.
  change.left.minus(quorum_.candidates()).each([&](std::size_t i) {
    const auto follows = [&](std::size_t member) {
      return quorum_.sources().terms.followed_by(static_cast<Member>(member)) == i;
    };
    if (quorum_.members().any(follows) && !fails_often(static_cast<Member>(i), at)) allow_election(at);
  });
  // Once the slow nodes are well again, at most an election is left.
  slow_ = slow_.minus(quorum_.members());
  if (slow_.count() == 0) slow_node_until_ = std::min(slow_node_until_, at + quorum_.limits().of_election());
}

void ElectionTimes::on_role(const core::Record& record) {
  Node& node = nodes_[record.node];
  const bool leads = record.role == core::Role::leader;
  if (leads) node.leads_since = newest_term_ = record.at;
  // `takeover: eager` lets a node claim whatever it lacks, and all wait while it fetches that.
  const GroupFacts& sources = quorum_.sources();
  if (record.role == core::Role::claiming && sources.scenario.group.takeover == core::Takeover::eager) {
    const Volume lacking = sources.history.backlog().from(sources.history.next(record.node));
    election_until_ = std::max(election_until_, record.at + quorum_.limits().of_transfer(quorum_.speed(), lacking));
  }
  if (!quorum_.exists() || quorum_.has(record.node) || (!leads && record.role != core::Role::claiming)) return;
  // Links that are too thin for the load look good while they are idle, so Bully tries them again.
  const bool rested = node.leads_since < newest_term_ && record.at >= newest_term_ + quorum_.timing().election_timeout;
  if (rested && node.led && is_too_thin(record.node)) node.claimed = node.led = false;
  // It has not noticed yet that it is cut off. Its claim makes the leader step down, but cannot succeed.
  const bool unaware = !quorum_.reaches(record.node) &&
                       record.at < node.reached_until + quorum_.sources().conditions.longest_suspicion_timeout();
  if (!std::exchange(leads ? node.led : node.claimed, true) || unaware) allow_replacement(record.node, record.at);
}

bool ElectionTimes::on_submit(Instant at) {
  const Duration now = at - Instant{}, before = std::exchange(last_submit_, at) - Instant{};
  const auto begins = [&](const SubmitLoad& load) { return before < load.start && load.start <= now; };
  if (std::ranges::none_of(quorum_.sources().scenario.workload, begins)) return false;
  const Member leader = quorum_.leader();
  if (leader == core::kNobody || !quorum_.is_distant(leader) || !is_too_thin(leader)) return false;
  allow_replacement(leader, at);
  return true;
}

void ElectionTimes::allow_election(Instant at) {
  election_until_ = std::max(election_until_, at + quorum_.limits().of_election());
}

// A leader that still works may stay for two election timeouts first.
void ElectionTimes::allow_replacement(Member node, Instant at) {
  if (!quorum_.is_slow(node)) return allow_election(at);
  const bool works = quorum_.sources().connectivity.live(node) && node == quorum_.leader();
  const Instant from = works ? std::max(at, nodes_[node].leads_since + quorum_.timing().election_timeout * 2) : at;
  slow_.insert(node);
  slow_node_until_ = std::max(slow_node_until_, from + quorum_.limits().of_replacement(node));
}

bool ElectionTimes::is_too_thin(Member node) const {
  return quorum_.members().any(
      [&](std::size_t member) { return !quorum_.carries_load(node, static_cast<Member>(member)); });
}

// `takeover: eager` asks for no back-off, so each failure may cost an election.
bool ElectionTimes::fails_often(Member node, Instant at) const {
  if (quorum_.sources().scenario.group.takeover == core::Takeover::eager) return false;
  return nodes_[node].failures.often(quorum_.timing(), at) &&
         quorum_.members().any([&](std::size_t i) { return nodes_[i].failures.none(quorum_.timing(), at); });
}

}  // namespace sim
