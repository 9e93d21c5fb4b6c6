#include "tools/runs/statistics/compare/difference.hpp"

#include <boost/math/distributions/students_t.hpp>
#include <cmath>

namespace tools {
namespace {

struct Moments {
  double count = 0, mean = 0;
  double variance = 0;  // of the mean

  explicit Moments(const Sample& sample) : count{static_cast<double>(sample.size())} {
    for (const auto& [seed, value] : sample) mean += value;
    mean /= count;
    if (sample.size() < 2) return;
    for (const auto& [seed, value] : sample) variance += (value - mean) * (value - mean) / (count - 1) / count;
  }
};

double t_quantile(double degrees_of_freedom) {
  return boost::math::quantile(boost::math::students_t{degrees_of_freedom}, 0.975);
}

// Half the width of the interval.
double margin_of(const Sample& a, const Sample& b) {
  Sample pairs;
  for (const auto& [seed, value] : a)
    if (b.contains(seed)) pairs[seed] = b.at(seed) - value;
  const Moments x{a}, y{b};
  if (pairs.size() == a.size() && pairs.size() == b.size())
    return t_quantile(x.count - 1) * std::sqrt(Moments{pairs}.variance);
  const double variance = x.variance + y.variance;
  if (variance == 0) return 0;
  const double share = x.variance / variance;
  return t_quantile(1 / (share * share / (x.count - 1) + (1 - share) * (1 - share) / (y.count - 1))) *
         std::sqrt(variance);
}

MeanDifference::Interval wilson(const Moments& share) {
  constexpr double z = 1.959964;
  const double n = share.count, p = share.mean;
  const double centre = n * p + z * z / 2, margin = z * std::sqrt(n * p * (1 - p) + z * z / 4);
  return {(centre - margin) / (n + z * z), (centre + margin) / (n + z * z)};
}

}  // namespace

MeanDifference difference_of_means(const Sample& a, const Sample& b) {
  MeanDifference result{Moments{a}.mean, Moments{b}.mean};
  if (a.size() < 2 || b.size() < 2) return result;
  const double margin = margin_of(a, b) + 1e-12 * std::abs(result.a);  // rounding is no difference
  result.interval = {{result.b - result.a - margin, result.b - result.a + margin}};
  return result;
}

MeanDifference difference_of_shares(const Sample& a, const Sample& b) {
  const Moments x{a}, y{b};
  const MeanDifference::Interval of_a = wilson(x), of_b = wilson(y);
  const double low = y.mean - x.mean - std::hypot(y.mean - of_b.low, of_a.high - x.mean);
  const double high = y.mean - x.mean + std::hypot(of_b.high - y.mean, x.mean - of_a.low);
  return {x.mean * 100, y.mean * 100, {{low * 100, high * 100}}};
}

}  // namespace tools
