// Lowers the rate of a drawn run far from its faults.
#include "sim/search/styles/draft.hpp"

namespace sim {
namespace {

// From and until when a fault may begin or end. One that waits for a record mostly comes in the first two thirds.
std::multimap<Duration, Duration> times_of_change(const Draft& draft) {
  std::multimap<Duration, Duration> spans;
  for (const Fault& fault : draft.out.faults) {
    if (const auto* when = std::get_if<When>(&fault.trigger)) {
      const Duration from = when->after.value_or(draft.begin);
      spans.emplace(from,
                    when->kind == core::Kind::answer ? from : from + Duration::ms((draft.until - from).ns / 1'500'000));
    } else if (const auto* at = std::get_if<At>(&fault.trigger)) {
      for (const Duration time : {at->at, std::min(draft.until, at->at + fault.lasts.value_or(Duration{}))})
        spans.emplace(time, time);
    }
  }
  return spans;
}

}  // namespace

void thin_load(Draft& draft) {
  TestLoad& test = *draft.out.test;
  const Duration thin = std::min(test.interval * 5, Duration::ms(250));
  const Duration margin = draft.timeout / 4;
  if (thin < test.interval * 2) return;
  Duration dense_until{};
  for (const auto& [from, until] : times_of_change(draft)) {
    if (from - margin > dense_until)
      test.rate_at.insert(test.rate_at.end(), {{dense_until, thin}, {from - margin, test.interval}});
    dense_until = std::max(dense_until, until + margin);
  }
  test.rate_at.push_back({dense_until, thin});
}

}  // namespace sim
