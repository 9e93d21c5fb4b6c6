#include "sim/scenario/request_rates.hpp"

#include <algorithm>

namespace sim {

Duration interval_at(Duration time, Duration first, std::span<const RateChange> changes) {
  const auto next = std::ranges::upper_bound(changes, time, {}, &RateChange::at);
  return next == changes.begin() ? first : std::prev(next)->interval;
}

std::int64_t expected_requests(const TestLoad& test) {
  SubmitLoad part{.interval = test.interval, .from = {}, .start = test.start, .stop = {}};
  std::uint64_t sum = 0;
  for (const RateChange& change : test.rate_at) {
    part.stop = std::max(test.start, std::min(change.at, test.stop));
    sum += submissions(part);
    part.start = part.stop;
    part.interval = change.interval;
  }
  part.stop = test.stop;
  return static_cast<std::int64_t>(sum + submissions(part));
}

bool makes_requests(const Scenario& scenario) {
  const TestLoad& test = *scenario.test;
  return !scenario.events.empty() || (test.start < test.stop && test.interval != Duration::forever());
}

}  // namespace sim
