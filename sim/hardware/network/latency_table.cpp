#include "sim/hardware/network/latency_table.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "core/base/check.hpp"
#include "core/base/exact_math.hpp"

namespace sim {
namespace {

// In whole nanoseconds, limited to the range of a latency.
std::int64_t rounded(double ns) {
  constexpr auto most = static_cast<double>(Duration::forever().ns);
  if (ns < 1) return 1;
  return ns > most ? Duration::forever().ns : static_cast<std::int64_t>(ns + 0.5);
}

// Of the logarithm of a lognormal latency.
double sigma_of(const Latency& latency) {
  return core::ln(static_cast<double>(latency.b.ns) / static_cast<double>(latency.a.ns)) / core::normal_quantile(0.99);
}

// The quantiles of the standard normal and of the standard exponential distribution at the edges of the cells. All
// tables are made from them; to compute them each time was a twentieth of a run of `fuzz`.
struct StandardQuantiles {
  explicit StandardQuantiles(std::size_t count) {
    const auto cells = static_cast<double>(count);
    for (std::size_t edge = 0; edge <= count; ++edge) {
      const double p = std::clamp(static_cast<double>(edge), 0.5, cells - 0.5) / cells;
      normal.push_back(core::normal_quantile(p));
      exponential.push_back(-core::ln(1 - p));
    }
  }
  std::vector<double> normal, exponential;
};

}  // namespace

LatencyTable::LatencyTable(const Latency& latency) : latency_{latency} {
  using enum Latency::Shape;
  core::check(latency.a.ns >= 0 && latency.b.ns >= 0, "latencies are not negative");
  if (latency.shape == fixed || latency.shape == uniform) {
    const std::int64_t most = latency.shape == fixed ? latency.a.ns : latency.b.ns;
    core::check(latency.a.ns <= most, "uniform: the least comes first");
    least_ = std::max<std::int64_t>(latency.a.ns, 1);
    span_ = static_cast<std::uint64_t>(std::max(most, least_) - least_) + 1;
    return;
  }
  core::check(latency.shape != lognormal || (latency.a.ns > 0 && latency.a <= latency.b),
              "lognormal: 0 < median <= 99th percentile");
  if (latency.shape == lognormal) sigma_ = sigma_of(latency);
  quantiles_.assign(kCells + 1, kUnknown);
}

void LatencyTable::compute_part_with(std::size_t cell) const {
  using enum Latency::Shape;
  static const StandardQuantiles standard{kCells};
  const std::vector<double>& edges = latency_.shape == exponential ? standard.exponential : standard.normal;
  const std::size_t first = std::min(cell / kCellsOfPart * kCellsOfPart, kCells - kCellsOfPart);
  std::array<double, kCellsOfPart + 1> values{};
  std::ranges::copy(std::span{edges}.subspan(first, values.size()), values.begin());
  if (latency_.shape == lognormal) {
    for (double& value : values) value *= sigma_;
    core::exp(values);
  }
  const auto a = static_cast<double>(latency_.a.ns), b = static_cast<double>(latency_.b.ns);
  for (std::size_t i = 0; i < values.size(); ++i)
    quantiles_[first + i] = rounded(latency_.shape == normal ? a + b * values[i] : a * values[i]);
}

}  // namespace sim
