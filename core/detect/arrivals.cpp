#include "core/detect/arrivals.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace core {
namespace {

std::uint32_t microseconds_of(Duration gap) {
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(gap.ns / 1'000, 0, UINT32_MAX));
}

}  // namespace

Duration GapStatistics::mean() const {
  return Duration::us(static_cast<std::int64_t>(sum_ / count_));
}

Duration GapStatistics::stddev() const {
  const Wide n = count_;
  const Wide variance = (n * sum_of_squares_ - Wide{sum_} * sum_) / (n * n);  // exact, so never below zero
  // The square root of a double is correctly rounded on every machine.
  return Duration::us(static_cast<std::int64_t>(std::sqrt(static_cast<double>(variance))));
}

GapWindows::GapWindows(Duration expected, std::size_t peers)
    : peers_{peers}, gaps_us_(2 * peers, microseconds_of(expected + expected / 4)) {
  std::fill_n(gaps_us_.begin(), peers, microseconds_of(expected - expected / 4));
}

GapStatistics GapWindows::first_statistics() const {
  GapStatistics statistics;
  statistics.add(gaps_us_.front()), statistics.add(gaps_us_.back());
  statistics.count_ = 2;
  return statistics;
}

void GapWindows::add(std::size_t peer, GapStatistics& statistics, Duration gap, std::uint32_t window) {
  const std::uint32_t us = microseconds_of(gap);
  newest_ = statistics.count_ < window ? statistics.count_ : statistics.oldest_;
  if (statistics.count_ < window) {
    if (statistics.count_ * peers_ == gaps_us_.size()) gaps_us_.resize(gaps_us_.size() + peers_);
    gaps_us_[statistics.count_++ * peers_ + peer] = us;
  } else {
    statistics.remove(std::exchange(gaps_us_[statistics.oldest_ * peers_ + peer], us));
    statistics.oldest_ = statistics.oldest_ + 1 == window ? 0 : statistics.oldest_ + 1;
  }
  statistics.add(us);
}

}  // namespace core
