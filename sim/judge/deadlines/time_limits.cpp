#include "sim/judge/deadlines/time_limits.hpp"

#include <algorithm>

#include "sim/scenario/link_kinds.hpp"

namespace sim {

namespace {

constexpr std::int64_t kPaces = 8;
constexpr std::uint64_t kTransfers = 4;     // SUBMIT and ORDER, each with a repeat
constexpr std::uint64_t kPiece = 32 << 10;  // bytes of a piece of a large message
constexpr std::int64_t kNoticeHang = 2;     // detection times for which a leader may wait for its disk
constexpr std::int64_t kNoticeSlow = 20;    // heartbeat intervals until a slow leader is noticed

// Repeats until the chance that each of them was lost, or its answer, is less than one in ten million.
Duration repeats(std::uint32_t loss_ppm, Duration first) {
  constexpr std::uint64_t certain = 1'000'000'000'000, negligible = certain / 10'000'000;
  const std::uint64_t failure_ppm = std::min<std::uint64_t>(loss_ppm * std::uint64_t{2}, 900'000);
  Duration total, next = first;
  for (std::uint64_t chance = certain; loss_ppm > 0;) {
    chance = chance * failure_ppm / 1'000'000;
    if (chance < negligible) break;
    total = total + next;
    next = std::min(next * 2, TimeLimits::kLongestRepeat);
  }
  return total;
}

}  // namespace

Duration TimeLimits::of_event(const WellQuorum& quorum) {
  return kBound + quorum.pace * kPaces;
}

// Only the links of a leader outside the well quorum lose more than a well link, and such a leader must be replaced.
Duration TimeLimits::of_repeats(const WellQuorum& quorum) const {
  const core::Timing& timing = scenario_.group.timing;
  const Duration first = std::max(timing.retransmit, quorum.held_by_loss);
  const Duration by_chance = repeats(quorum.loss_ppm, first);
  if (quorum.loss_ppm <= kWellLink.loss_ppm) return by_chance;
  const Duration replacement = of_election() + timing.heartbeat_interval * kNoticeSlow;
  return std::min(by_chance, replacement + repeats(kWellLink.loss_ppm, first));
}

// Two repeats: of the event to the leader, and of its entry from there.
Duration TimeLimits::of_repeat_after(Duration silence) const {
  const Duration first = scenario_.group.timing.retransmit;
  return std::min(silence + first, std::max(first, kLongestRepeat)) * 2;
}

Duration TimeLimits::of_catching_up(const WellQuorum& quorum, Volume lacking) const {
  return of_election() + of_repeat_after(kLongestRepeat) + of_transfer(quorum, lacking);
}

// Until the silence of a leader is noticed, and others know that too; then an election.
Duration TimeLimits::of_election() const {
  const core::Timing& timing = scenario_.group.timing;
  return conditions_.longest_suspicion_timeout() + timing.heartbeat_interval + conditions_.claim_timeout() * 2;
}

Duration TimeLimits::of_replacement(Member slow) const {
  if (conditions_.sync(slow) >= Duration::forever())
    return of_election() + conditions_.suspicion_timeout() * kNoticeHang;
  return of_election() + scenario_.group.timing.heartbeat_interval * kNoticeSlow + queueing_time(slow);
}

// Until the silence is noticed, and a heartbeat of another node tells what is missing.
Duration TimeLimits::of_detour() const {
  const core::Timing& timing = scenario_.group.timing;
  return conditions_.longest_suspicion_timeout() + timing.heartbeat_interval * 2;
}

// The heartbeats that tell of thin links wait in them, behind all that a leader sends ahead.
Duration TimeLimits::queueing_time(Member leader) const {
  std::uint64_t thinnest = UINT64_MAX;
  for (std::size_t i = 0; i < scenario_.group.size(); ++i)
    if (i != leader) thinnest = std::min(thinnest, conditions_.between(leader, static_cast<Member>(i)).bits_per_second);
  return Duration::us(static_cast<std::int64_t>(kWindow.bytes * 8'000'000 / std::max<std::uint64_t>(thinnest, 1)));
}

// SUBMIT and ORDER, each with a repeat. A large message goes in pieces, each of which may wait for an answer.
Duration TimeLimits::of_transfer(const WellQuorum& quorum, Volume volume) const {
  if (quorum.bits_per_second == 0) return {};
  const std::uint64_t rate = std::max<std::uint64_t>(quorum.bits_per_second / kTransfers, 1);
  const auto pieces = static_cast<std::int64_t>(volume.bytes / kPiece);
  // Each snapshot waits for the disk before the next entries are delivered. 0: there are none.
  const auto every = static_cast<std::int64_t>(scenario_.group.snapshot_every);
  return Duration::us(static_cast<std::int64_t>(volume.bytes * 8'000'000 / rate)) + quorum.pace * (pieces * 2) +
         (every > 0 ? quorum.pace / every * static_cast<std::int64_t>(volume.events) : Duration{});
}

}  // namespace sim
