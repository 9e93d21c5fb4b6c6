#include "sim/check/fitness.hpp"

#include <algorithm>
#include <utility>

namespace sim {
namespace {

constexpr std::uint64_t kLarge = 64'000;  // bytes

std::uint64_t largest_event(const Scenario& scenario) {
  std::uint64_t largest = 0;
  for (const PlannedEvent& event : scenario.events) largest = std::max<std::uint64_t>(largest, event.size);
  return largest;
}

// Each snapshot needs a sync of its own. Under all loads together, these take more than half of the time.
bool is_busy_with_snapshots(const Scenario& scenario, Duration sync) {
  std::int64_t percent = 0;  // of an event, per sync
  for (const SubmitLoad& load : scenario.workload) percent += sync.ns / ((load.interval.ns / 100) + 1);
  return scenario.group.snapshot_every > 0 && std::cmp_greater_equal(percent / 50, scenario.group.snapshot_every);
}

}  // namespace

Fitness::Fitness(const WellQuorumFinder::Sources& sources, const History& history)
    : scenario_{sources.scenario},
      electorate_{sources.electorate},
      connectivity_{sources.connectivity},
      conditions_{sources.conditions},
      history_{history},
      finder_{sources},
      limits_{sources.scenario, sources.conditions},
      largest_event_{largest_event(sources.scenario)},
      next_at_first_(sources.scenario.group.size(), 1),
      lagged_(sources.scenario.group.size()) {}

void Fitness::on_state(const core::Record& record) {
  if (record.at >= ticked_ + scenario_.group.timing.heartbeat_interval * 2) {
    before_tick_ = at_tick_, at_tick_ = delivered_;
    ticked_ = record.at;
  }
  delivered_ = std::max(delivered_, record.seq);
  // A large named event has filled the links until now, also if no other node had it earlier.
  const bool was_large = largest_event_ > kLarge && Volume::of(record).bytes > kLarge;
  if (record.seq <= before_tick_ || was_large) lagged_[record.node] = record.at;
}

EventIndex Fitness::deliverable(Member member, core::Instant by, EventIndex last) const {
  const auto every = static_cast<std::int64_t>(scenario_.group.snapshot_every);
  if (every == 0) return last;
  const Duration share = conditions_.sync(member) / every;
  core::Instant written;
  for (EventIndex event = 1; event <= last; ++event) {
    written = std::max(written, history_.facts(event).submitted) + share;
    if (written > by) return event - 1;
  }
  return last;
}

void Fitness::begin_period() {
  std::optional<BitSet> troubled = finder_.troubled();
  majority_is_troubled_ = !troubled;
  // Long tails of all latencies must not hide a member whose links are much worse.
  if (!troubled) troubled = finder_.troubled(scenario_.group.timing.election_timeout);
  troubled_ = troubled.value_or(BitSet{});
  for (std::size_t i = 0; i < next_at_first_.size(); ++i) next_at_first_[i] = history_.next(static_cast<Member>(i));
}

core::Instant Fitness::lagged_at(Member member, core::Instant settled, core::Instant now) const {
  const core::Instant last = history_.next(member) <= before_tick_ ? now : lagged_[member];
  if (last <= settled || conditions_.sync(member) >= Duration::forever()) return last;
  const Volume lacked = history_.backlog().from(next_at_first_[member]);
  return std::min(last, settled + limits_.of_catching_up(worst_link_of(member), lacked));
}

Duration Fitness::transfer_time(Member leader) const {
  std::uint64_t bandwidth = scenario_.network.bits_per_second;
  if (largest_event_ > kLarge && troubled_.has(leader))
    bandwidth = std::min(bandwidth, worst_link_of(leader).bits_per_second);
  // Only two fragments are under way at a time, so to a distant member each piece takes a round trip.
  Duration distance;
  for (Member peer = 0; largest_event_ > kLarge && leader != core::kNobody && peer < scenario_.group.size(); ++peer)
    if (peer != leader && !troubled_.has(peer))
      distance = std::max(distance, conditions_.median_round_trip(leader, peer));
  const bool is_distant = distance > scenario_.group.timing.heartbeat_interval && !troubled_.has(leader);
  const auto pieces = static_cast<std::int64_t>(is_distant ? largest_event_ / (32 << 10) : 0);
  return Duration::us(static_cast<std::int64_t>(largest_event_ * 8'000'000 / bandwidth)) * 4 + distance * pieces;
}

Duration Fitness::fetching_time(Member member) const {
  std::uint64_t bytes = 0;
  for (const SubmitLoad& load : scenario_.workload) bytes = std::max<std::uint64_t>(bytes, load.size + kEventOverhead);
  const auto time = Duration::us(static_cast<std::int64_t>(bytes * 8'000'000 / worst_link_of(member).bits_per_second));
  const Duration round_trip = std::max(worst_link_of(member).pace - conditions_.sync(member), Duration{});
  return std::min(time * 2 + round_trip, conditions_.claim_timeout());
}

Duration Fitness::queueing_time(const BitSet& members) const {
  Duration longest;
  members.each([&](std::size_t i) {
    WellQuorum link = worst_link_of(static_cast<Member>(i));
    link.pace = {};
    longest = std::max(longest, limits_.of_transfer(link, history_.backlog().from(next_at_first_[i])));
  });
  return longest;
}

WellQuorum Fitness::worst_link_of(Member member) const {
  WellQuorum worst{.members = {}, .pace = {}, .loss_ppm = 0, .bits_per_second = UINT64_MAX};
  for (std::size_t i = 0; i < scenario_.group.size(); ++i) {
    if (i == member || troubled_.has(i)) continue;
    const Conditions::LinkQuality link = conditions_.between(member, static_cast<Member>(i));
    worst.pace = std::max(worst.pace, link.round_trip + conditions_.sync(member));
    worst.bits_per_second = std::min(worst.bits_per_second, link.bits_per_second);
  }
  return worst;
}

bool Fitness::has_slower_disk(Member member, Member leader) const {
  const Duration sync = conditions_.sync(member);
  const Duration interval = scenario_.group.timing.heartbeat_interval;
  const bool slow = sync > interval / 2 || (sync > interval / 4 && is_busy_with_snapshots(scenario_, sync));
  return leader != core::kNobody && slow && conditions_.sync(leader) <= sync / 2;
}

// The time until a quorum has answered, over links that are not lossy; forever() if there is none.
Duration Fitness::pace_of(Member member, RoundTrip which) {
  std::vector<std::pair<Duration, Member>> answers{{Duration{}, member}};
  for (Member peer = 0; peer < scenario_.group.size(); ++peer) {
    if (peer == member || !connectivity_.live(peer) || !connectivity_.open({peer, member})) continue;
    const Conditions::LinkQuality link = conditions_.between(member, peer);
    if (link.loss_ppm > WellQuorum::kMostLoss) continue;
    answers.emplace_back(which == RoundTrip::longest ? link.round_trip : conditions_.median_round_trip(member, peer),
                         peer);
  }
  std::ranges::sort(answers);
  BitSet answered;
  for (const auto& [time, peer] : answers) {
    answered.insert(peer);
    if (electorate_.is_quorum(answered)) return time;
  }
  return Duration::forever();
}

bool Fitness::is_usually_worse(Member member) {
  if (conditions_.links_alike() || pace_of(member, RoundTrip::longest) <= scenario_.group.timing.heartbeat_interval / 2)
    return false;
  const Duration half = pace_of(member, RoundTrip::median) / 2;
  return connectivity_.live_nodes().any(
      [&](std::size_t rival) { return pace_of(static_cast<Member>(rival), RoundTrip::median) <= half; });
}

bool Fitness::is_late(Member member) {
  constexpr std::uint64_t kTrialBits = 16'000;  // probes, and their part of the load
  const Duration interval = scenario_.group.timing.heartbeat_interval;
  Duration least = Duration::forever();
  BitSet others;
  BitSet in_time;  // for its claim
  in_time.insert(member);
  for (std::size_t i = 0; i < scenario_.group.size(); ++i) {
    const auto other = static_cast<Member>(i);
    if (other == member) continue;
    const Conditions::LinkQuality link = conditions_.between(other, member);
    const Duration trial = Duration::us(static_cast<std::int64_t>(kTrialBits * 1'000'000 / link.bits_per_second));
    const Duration wait = link.round_trip + trial + conditions_.sync(member);
    if (connectivity_.live(other) && connectivity_.open({other, member}) &&
        (conditions_.claim_timeout() - wait) / 2 >= conditions_.sync(other))
      in_time.insert(i);
    if (wait <= interval / 2) continue;
    others.insert(i);
    least = std::min(least, wait);
  }
  const bool others_are_quicker = finder_.quorum_within(least > interval ? least / 10 * 9 : least / 2, others);
  return others_are_quicker || !electorate_.is_quorum(in_time);
}

}  // namespace sim
