// The kinds of link that the judge tells apart, with their numbers. sim/judge/README.md says what follows from each.
#pragma once

#include <cstdint>

#include "core/base/time.hpp"

namespace sim {

// The worst link that is still of the kind.
struct LinkKind {
  core::Duration round_trip = core::Duration::forever();  // forever: the timers decide, as its row says
  std::uint32_t loss_ppm = 1'000'000;
  std::uint64_t bits_per_second = 0;
  std::uint64_t times_load = 0;  // it also carries so many times the peak of the load
};

// Any protocol can work with it. For programs and servers, a link that is worse is bad.
constexpr LinkKind kUsableLink{core::Duration::ms(200), 20'000, 10'000'000};
// Of a well quorum: a round trip and a sync take at most `election_timeout`. It carries two heartbeats a second and
// probes, each event twice, and some repeats. For built-in nodes a link is bad if it is worse than this, or if a round
// trip takes longer than a claim may.
constexpr LinkKind kWellLink{.loss_ppm = 100'000, .bits_per_second = 16'000, .times_load = 4};
// With more loss, a well link can delay a takeover. That is a stated limit, and excuses nothing.
constexpr LinkKind kPromptLink{.loss_ppm = 50'000};
// With less bandwidth a link is thin: the probes themselves fill it, or the load does.
constexpr LinkKind kThickLink{.bits_per_second = 100'000, .times_load = 1};
// A link is good if it is not bad, and a round trip with so many bits and two syncs take half a `heartbeat_interval`.
constexpr std::uint64_t kBitsOnGoodLink = 16'000;

}  // namespace sim
