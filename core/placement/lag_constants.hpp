// All numbers of the lag rule, each with its reason. Times are in heartbeat intervals, H.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/time.hpp"

namespace core::lag {

// --- Measuring a link.

// A lost datagram counts as a round trip of this length, which is also the greatest lag. So 14% loss is a lag of H.
constexpr int kLost = 7;
// Loss is taken over so many datagrams, which gives it to about 4 points.
constexpr int kSamples = 128;
// With fewer, the missing ones count as answered, so that chance accuses nobody.
constexpr int kFewSamples = 64;
// A round without any answer counts as at most so many: one outage is soon forgiven, and recurring ones are not.
constexpr std::size_t kOutage = 2;
// After so many answers in a row, earlier loss is forgotten. At 20% loss, one such run in 1,000 is chance.
constexpr int kCleanRun = 32;
// Datagrams in one round while a link is in doubt: a lossy leader shows within seconds.
constexpr int kBurst = 8;
// In round trips: the wait for a datagram's answer, which allows for jitter, and so the least time between bursts.
constexpr int kPatience = 2;
// The lag counts at most this multiple of the recent loss, so that it falls before any rival has a clean run.
constexpr int kRecentLoss = 2;
// Timed probes on the connection in such a round, so that a transport which loses one does not seem to queue.
constexpr int kMarkers = 3;
// TCP repeats a lost packet after a round trip and 200 ms, whatever H is. The rest allows for jitter.
constexpr Duration kTcpRepeat = Duration::ms(250);
// A link that is well gets one round in this time, which keeps an idle group quiet.
constexpr int kQuiet = 5;
// A longer silence of the leader is left to the failure detector, whose patience the user has chosen.
constexpr int kSilence = 3;
// Unless it comes within this time after the last one, as on a link that single messages fill.
constexpr int kRecurs = 20;
// A lag below H divided by this is noise, and is not reported.
constexpr int kNoise = 8;

// --- Comparing nodes.

// A leader with a greater lag is slow. A lag below H is always good enough; the gap keeps the lead in place.
constexpr int kSlow = 2;
// The same with `takeover: never`, where a leader that is replaced does not return.
constexpr int kSlowForGood = 4;
// A lower node must be better by this factor, in lag and in load. With less, the lead could swing back.
constexpr int kAdvantage = 3;
// A distant rival may have a queue of H divided by this. With more, thin links would pass for long ones.
constexpr int kShortQueue = 2;
// A challenger is presumed to have lost so many more datagrams: it needs two clean bursts.
constexpr int kHandicap = 2;
// The same if it has been unfit, or is lower than the leader: it needs about kCleanRun.
constexpr int kStrictHandicap = 4;
// Each higher node gets this time to claim first. It may be unfit and unable to say so.
constexpr int kTurn = 3;

// --- Rehearsing.

// A higher node carries this multiple of the load, which leaves room for repeats.
constexpr int kHeadroom = 2;
// The load is a moving average over about this time.
constexpr int kLoadMemory = 4;
// And so many bytes more, since a leader also answers the probes of its followers.
constexpr std::uint64_t kOverhead = 500;
// A rehearsal that begins small takes the load for so many bytes, and doubles that with each round that is carried.
constexpr std::uint64_t kFirstStep = 4'000;
// Rounds in a row that must carry it: one may fit into a buffer.
constexpr int kLoadedRounds = 2;
// A pass holds for this time, and the rest after a failure doubles up to it. So rehearsals leave an uplink mostly free.
constexpr int kLongestRest = 10;
// Bytes of padding in one probe, within the limit for a message. A round has at most kBurst of them.
constexpr std::uint64_t kProbeBytes = 120'000;

// --- Complaining.

// So many of a node's own events must wait; fewer are no lasting load.
constexpr std::size_t kBacklog = 3;
// The oldest must have waited for kSlow, and for this multiple of the leader's lag. It needs two round trips.
constexpr int kLongWait = 3;

}  // namespace core::lag
