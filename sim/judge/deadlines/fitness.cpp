#include "sim/judge/deadlines/fitness.hpp"

#include <algorithm>

#include "sim/scenario/link_kinds.hpp"

namespace sim {
namespace {

constexpr std::uint64_t kLarge = 64'000;  // bytes

std::uint64_t largest_event(const Scenario& scenario) {
  std::uint64_t largest = 0;
  for (const PlannedEvent& event : scenario.events) largest = std::max<std::uint64_t>(largest, event.size);
  return largest;
}

}  // namespace

Fitness::Fitness(const GroupFacts& sources)
    : sources_{sources},
      finder_{sources},
      limits_{sources.scenario, sources.conditions},
      largest_event_{largest_event(sources.scenario)},
      next_at_first_(sources.scenario.group.size(), 1),
      lagged_(sources.scenario.group.size()) {}

void Fitness::on_state(const core::Record& record) {
  if (record.at >= ticked_ + sources_.scenario.group.timing.heartbeat_interval * 2) {
    before_tick_ = at_tick_, at_tick_ = delivered_;
    ticked_ = record.at;
  }
  delivered_ = std::max(delivered_, record.seq);
  // A large named event has filled the links until now, also if no other node had it earlier.
  const bool was_large = largest_event_ > kLarge && Volume::of(record).bytes > kLarge;
  if (record.seq <= before_tick_ || was_large) lagged_[record.node] = record.at;
}

void Fitness::begin_period() {
  std::optional<BitSet> troubled = finder_.troubled();
  majority_is_troubled_ = !troubled;
  // Long tails of all latencies must not hide a member whose links are much worse.
  if (!troubled) troubled = finder_.troubled(sources_.scenario.group.timing.election_timeout);
  troubled_ = troubled.value_or(BitSet{});
  for (std::size_t i = 0; i < next_at_first_.size(); ++i)
    next_at_first_[i] = sources_.history.next(static_cast<Member>(i));
}

bool Fitness::all_good(const BitSet& members) const {
  if (majority_is_troubled_ || troubled_.count() > 0 || sources_.nodes.any_hangs()) return false;
  const WellQuorum worst = finder_.measured(members);
  const Duration sending = Duration::us(static_cast<std::int64_t>(kBitsOnGoodLink * 1'000'000 / worst.bits_per_second));
  const Duration left = sources_.scenario.group.timing.heartbeat_interval / 2 - worst.pace - sending;
  return !members.any([&](std::size_t member) { return sources_.conditions.sync(static_cast<Member>(member)) > left; });
}

Duration Fitness::transfer_time(const BitSet& members) const {
  core::Seq next = sources_.history.backlog().last() + 1;
  members.each([&](std::size_t member) { next = std::min(next, sources_.history.next(static_cast<Member>(member))); });
  return limits_.of_transfer(worst_of(members), sources_.history.backlog().from(next) + Volume{1, largest_event_});
}

// A member with a full disk stops at its next write, so nobody waits for it.
WellQuorum Fitness::worst_of(const BitSet& members) const {
  BitSet writing;
  members.each([&](std::size_t member) {
    if (sources_.conditions.sync(static_cast<Member>(member)) < Duration::forever()) writing.insert(member);
  });
  return finder_.measured(writing);
}

core::Instant Fitness::lagged_at(Member member, core::Instant settled, core::Instant now) const {
  const core::Instant last = sources_.history.next(member) <= before_tick_ ? now : lagged_[member];
  if (last <= settled || sources_.conditions.sync(member) >= Duration::forever()) return last;
  const Volume lacked = sources_.history.backlog().from(next_at_first_[member]);
  const WellQuorum worst = worst_of(sources_.connectivity.live_nodes());
  return std::min(last, settled + limits_.of_catching_up(worst, lacked));
}

}  // namespace sim
