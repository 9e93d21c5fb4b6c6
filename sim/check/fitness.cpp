#include "sim/check/fitness.hpp"

#include <algorithm>

namespace sim {
namespace {

Duration longest_transfer(const Scenario& scenario) {
  std::uint64_t largest = 0;
  for (const PlannedEvent& event : scenario.events) largest = std::max<std::uint64_t>(largest, event.size);
  return Duration::us(static_cast<std::int64_t>(largest * 8'000'000 / scenario.network.bits_per_second)) * 4;
}

}  // namespace

Fitness::Fitness(const WellQuorumFinder::Sources& sources, const History& history)
    : scenario_{sources.scenario},
      conditions_{sources.conditions},
      history_{history},
      finder_{sources},
      limits_{sources.scenario, sources.conditions},
      transfer_time_{longest_transfer(sources.scenario)},
      next_at_first_(sources.scenario.group.size(), 1),
      lagged_(sources.scenario.group.size()) {}

void Fitness::on_state(const core::Record& record) {
  if (record.at >= ticked_ + scenario_.group.timing.heartbeat_interval * 2) {
    before_tick_ = at_tick_, at_tick_ = delivered_;
    ticked_ = record.at;
  }
  delivered_ = std::max(delivered_, record.seq);
  if (record.seq <= before_tick_) lagged_[record.node] = record.at;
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
  for (std::size_t i = 0; i < next_at_first_.size(); ++i) next_at_first_[i] = history_.next(static_cast<Member>(i));
}

core::Instant Fitness::lagged_at(Member member, core::Instant settled, core::Instant now) const {
  const core::Instant last = history_.next(member) <= before_tick_ ? now : lagged_[member];
  if (last <= settled || conditions_.sync(member) >= Duration::forever()) return last;
  const Volume lacked = history_.backlog().from(next_at_first_[member]);
  return std::min(last, settled + limits_.of_catching_up(worst_link_of(member), lacked));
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
    if (i == member) continue;
    const Conditions::LinkQuality link = conditions_.between(member, static_cast<Member>(i));
    worst.pace = std::max(worst.pace, link.round_trip + conditions_.sync(member));
    worst.bits_per_second = std::min(worst.bits_per_second, link.bits_per_second);
  }
  return worst;
}

bool Fitness::has_slower_disk(Member member, Member leader) const {
  const Duration sync = conditions_.sync(member);
  return leader != core::kNobody && sync > scenario_.group.timing.heartbeat_interval / 2 &&
         conditions_.sync(leader) <= sync / 2;
}

bool Fitness::is_late(Member member) {
  const Duration interval = scenario_.group.timing.heartbeat_interval;
  Duration least = Duration::forever();
  BitSet others;
  for (std::size_t i = 0; i < scenario_.group.size(); ++i) {
    const auto other = static_cast<Member>(i);
    if (other == member) continue;
    const Duration wait = conditions_.between(other, member).round_trip + conditions_.sync(member);
    if (wait <= interval / 2) continue;
    others.insert(i);
    least = std::min(least, wait);
  }
  return finder_.quorum_within(least / 2, others);
}

}  // namespace sim
