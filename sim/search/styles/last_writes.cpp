#include "sim/search/styles/last_writes.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/workloads.hpp"
#include "sim/search/random/random.hpp"
#include "sim/search/random/swarm.hpp"

namespace sim {
namespace {

struct Period {
  Duration from, until;

  [[nodiscard]] Duration length() const { return until - from; }
};

// Nobody knows when a fault strikes that waits for a record.
std::vector<Period> periods_of_faults(const Scenario& scenario, Duration serves_by) {
  constexpr FaultEffects kMayLoseData = effect::kStop | effect::kStopInTurn | effect::kPause | effect::kCloseLinks |
                                        effect::kDegradeLinks | effect::kDelaySyncs | effect::kFailWrites;
  const Duration calm = time_of_calm(scenario);
  std::vector<Period> periods;
  for (const Fault& fault : scenario.faults) {
    if (!has_effect(fault.action, kMayLoseData)) continue;
    Period period{serves_by, calm};
    if (const auto* at = std::get_if<At>(&fault.trigger))
      period = {at->at, std::min(calm, at->at + fault.lasts.value_or(calm))};
    if (period.from < period.until) periods.push_back(period);
  }
  return periods;
}

// The second half of the fault that ends last, or the first half of a long one, which may outlast all retries.
Period draw_last_period(Random& random, const std::vector<Period>& faults) {
  constexpr Duration kLong = Duration::s(10);
  const Period longest = std::ranges::max(faults, {}, &Period::length);
  if (longest.length() > kLong && random.one_in(2)) return {longest.from, longest.from + longest.length() / 2};
  const Period last = std::ranges::max(faults, {}, [](const Period& one) { return std::pair{one.until, one.from}; });
  return {last.from + last.length() / 2, last.until};
}

}  // namespace

void end_some_writes_early(Scenario& out, Duration serves_by) {
  constexpr std::uint64_t kLastWrites = 25;  // the stream's key
  constexpr std::uint64_t kOneIn = 3;
  constexpr std::int64_t kLeastRequests = 10;
  TestLoad& test = *out.test;
  const bool shows_losses = reads_at_end(test.test) || (judges_order(test) && out.expect.delivered_all);
  Random random{core::Rng::stream(out.seed, core::Purpose::fault, {kLastWrites})};
  if (!has_clients(out) || !out.events.empty() || !shows_losses || !random.one_in(kOneIn)) return;
  const std::vector<Period> faults = periods_of_faults(out, serves_by);
  if (faults.empty()) return;
  const Period period = draw_last_period(random, faults);
  const Duration end = random.span(period.from, period.until - Duration::ms(1));
  const Duration earliest = std::max(test.start, serves_by) + test.interval * kLeastRequests;
  if (earliest <= end && end < end_of_writes(test)) test.stop_writes = end;
}

}  // namespace sim
