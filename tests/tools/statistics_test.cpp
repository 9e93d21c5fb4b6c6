// Percentiles and confidence intervals.
#include <catch2/catch.hpp>
#include <cmath>

#include "tools/runs/figures/distribution.hpp"
#include "tools/runs/statistics/compare/difference.hpp"

namespace {

tools::Sample sample(const std::vector<double>& values, std::uint64_t seed = 1) {
  tools::Sample out;
  for (const double value : values) out[seed++] = value;
  return out;
}

tools::Sample share(std::size_t ones, std::size_t of) {
  std::vector<double> values(ones, 1);
  values.resize(of);
  return sample(values);
}

void check_interval(const tools::MeanDifference& difference, double low, double high) {
  CHECK(std::abs(difference.interval.value().low - low) < 0.006);
  CHECK(std::abs(difference.interval.value().high - high) < 0.006);
}

}  // namespace

TEST_CASE("percentiles are by the nearest rank, and never below the true time") {
  tools::Distribution times;
  for (int ms = 1; ms <= 200; ++ms) times.add(core::Duration::ms(ms));
  CHECK(times.quantile(0) == core::Duration::ms(1));
  CHECK(times.quantile(500) == core::Duration::ms(100));
  CHECK(times.quantile(990) == core::Duration::ms(198));
  times.add(core::Duration{300'000'001});
  CHECK(times.quantile(1000) == core::Duration::us(300'100));
}

TEST_CASE("intervals of means are those known for Student's sleep data") {
  const std::vector a{0.7, -1.6, -0.2, -1.2, -0.1, 3.4, 3.7, 0.8, 0.0, 2.0};
  const std::vector b{1.9, 0.8, 1.1, 0.1, -0.1, 4.4, 5.5, 1.6, 4.6, 3.4};
  check_interval(tools::difference_of_means(sample(a), sample(b)), 0.700, 2.460);
  check_interval(tools::difference_of_means(sample(a), sample(b, 100)), -0.205, 3.365);
  CHECK_FALSE(tools::difference_of_means(sample(a), sample(a)).significant());
  CHECK_FALSE(tools::difference_of_means(sample({1}), sample({9})).significant());
}

TEST_CASE("intervals of shares are Newcombe's, also where nothing has failed") {
  check_interval(tools::difference_of_shares(share(48, 80), share(56, 70)), 5.24, 33.39);
  check_interval(tools::difference_of_shares(share(0, 20), share(0, 10)), -16.11, 27.75);
}
