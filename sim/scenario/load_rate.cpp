#include "sim/scenario/load_rate.hpp"

#include <algorithm>

#include "sim/base/tcp/loss_cost.hpp"
#include "sim/scenario/link_kinds.hpp"

namespace sim {
namespace {

std::uint64_t bits_per_second(const SubmitLoad& load) {
  const std::uint64_t rate = (load.size + kEventOverhead) * 8'000'000'000 /
                             static_cast<std::uint64_t>(std::max<std::int64_t>(load.interval.ns, 1));
  const auto length_ms = static_cast<std::uint64_t>(std::min(load.stop - load.start, kSpread).ns / 1'000'000);
  constexpr auto spread_ms = static_cast<std::uint64_t>(kSpread.ns / 1'000'000);
  return (rate / spread_ms * length_ms) + (rate % spread_ms * length_ms / spread_ms);  // avoids an overflow
}

}  // namespace

std::uint64_t peak_bits_per_second(const std::vector<SubmitLoad>& loads) {
  std::uint64_t peak = 0;
  for (const SubmitLoad& newest : loads) {
    std::uint64_t sum = 0;
    for (const SubmitLoad& load : loads)
      if (load.start <= newest.start && newest.start < std::max(load.stop, load.start + kSpread))
        sum += bits_per_second(load);
    peak = std::max(peak, sum);
  }
  return peak;
}

bool overloads_tcp(const Scenario& scenario) {
  return scenario.transport == TransportModel::tcp &&
         peak_bits_per_second(scenario.workload) * kWellLink.times_load > tcp_bits_per_second(scenario.network);
}

std::uint64_t tcp_bits_per_second(const LinkModel& link) {
  return tcp::bits_per_second(link.loss_ppm, std::max(link.latency.a, link.latency.b) * 2);
}

}  // namespace sim
