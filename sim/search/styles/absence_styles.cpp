// Styles in which a minority is away for long, or misses many requests. They reach timers such as evictions, and limits
// on how far a replica may lag.
#include <bit>

#include "sim/scenario/servers.hpp"
#include "sim/search/styles/troubles.hpp"

namespace sim {
namespace {

// 1, 2, 1, 4, 1, 2, 1, 8: each size gets about the same share of the work. Programs often copy their whole log for
// each request, so their sizes grow more slowly.
std::int64_t size_in_turn(const Draft& draft) {
  constexpr int kMostDoublings = 3;
  const int doublings = draft.is_largest ? kMostDoublings : std::countr_one(draft.turn) / (draft.out.servers ? 1 : 2);
  return std::int64_t{1} << std::min(kMostDoublings, doublings);
}

// Returns when it begins. Sometimes another fault strikes while the minority catches up.
Duration add_absence(Draft& draft, Duration lasts) {
  using enum Trouble;
  Troubles ways = allowed_of(draft, {isolate, stop, pause, isolate, stop, hanging_disk, isolate});
  if (ways.empty()) ways = {slow_disk};
  const Duration at = draft.begin + draft.random.span({}, draft.timeout * 2);
  const Target who = draft.minority();
  const std::size_t cycle = ways.size() | 1U;  // odd, so that each way meets each size
  add_trouble(draft, ways[draft.turn % cycle % ways.size()], who, At{at}, lasts);
  if (draft.has_fixed_load()) draft.last_as_given();
  draft.until = std::max(draft.until, at + lasts + draft.timeout);
  if (draft.random.one_in(2)) {
    if (who != current_leader()) favour(draft, who.front().member);
    return at;
  }
  const Duration again = at + lasts + draft.random.log_span(Duration::ms(10), draft.timeout * 2);
  const Trouble trouble = one_of(draft, ways);
  add_trouble(draft, trouble, draft.minority(), At{again}, draft.timeout * 2);
  draft.until = std::max(draft.until, again + draft.timeout * 2);
  return at;
}

}  // namespace

// The fewer messages a second costs, the longer.
void draw_absence(Draft& draft) {
  constexpr Duration kLongest = Duration::s(400);
  constexpr std::int64_t kMessages = 600;
  constexpr std::int64_t kRequests = 40;
  const Duration affordable = Duration::s(kMessages / (5 + draft.search.probe.sends_per_second));
  const Duration least = std::max(affordable, draft.timeout * (draft.out.servers ? 32 : 16)) * size_in_turn(draft);
  const Duration lasts = draft.is_largest ? kLongest : std::min(draft.random.span(least, least * 3 / 2), kLongest);
  const Duration at = add_absence(draft, lasts);
  TestLoad& test = *draft.out.test;
  if (has_clients(draft.out) && draft.out.events.empty())
    test.rate_at = {{at + draft.timeout, std::max(test.interval, lasts / kRequests)},
                    {at + lasts - draft.timeout, test.interval}};
}

// The less work a request causes, the more of them. They begin when the others have noticed the absence.
void draw_flood(Draft& draft) {
  constexpr std::int64_t kWork = 4'000;
  constexpr std::int64_t kFew = 250;
  constexpr std::int64_t kMost = 8'000;
  TestLoad& test = *draft.out.test;
  std::int64_t least = std::max(kFew, kWork / (3 + draft.search.probe.work_per_request));
  if (reads_at_end(test.test)) least = kFew * 8;  // a node may queue only its own writes
  if (test.program.empty()) least = kFew;         // each request starts a process
  least = std::min(least * size_in_turn(draft), kMost);
  const Duration interval = std::min(test.interval, Duration::ms(5));
  const std::int64_t most = least * 3 / 2;
  const Duration flood = interval * (draft.is_largest ? std::min(most, kMost) : draft.random.between(least, most));
  const Duration failover = draft.timeout * 3;
  const Duration from = add_absence(draft, failover + flood + draft.timeout) + failover;
  test.rate_at = {{from, interval}, {from + flood, test.interval}};
  test.concurrency = std::max(test.concurrency, static_cast<std::uint32_t>(draft.nodes()) * 4);
}

}  // namespace sim
