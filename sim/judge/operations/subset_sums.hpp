// The sums that some of a counter's adds can make.
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <numeric>
#include <utility>
#include <vector>

namespace tools {

// Exact while they form few ranges; beyond that, only their bounds and their common divisor are kept.
class SubsetSums {
 public:
  explicit SubsetSums(std::size_t most_ranges) : most_ranges_{most_ranges} {}

  void add(std::int64_t delta) {
    divisor_ = std::gcd(divisor_, delta);
    std::vector<Range> moved = ranges_, all;
    for (Range& range : moved) range = {range.first + delta, range.second + delta};
    std::ranges::merge(ranges_, moved, std::back_inserter(all));
    ranges_.clear();
    for (const Range& range : all) {
      if (ranges_.empty() || range.first > ranges_.back().second + 1) ranges_.push_back(range);
      ranges_.back().second = std::max(ranges_.back().second, range.second);
    }
    if (ranges_.size() <= most_ranges_) return;
    ranges_ = {{least(), most()}};
    is_exact_ = false;
  }

  [[nodiscard]] bool has(std::int64_t value) const {
    const auto range = std::ranges::lower_bound(ranges_, value, {}, &Range::second);
    return range != ranges_.end() && range->first <= value && (divisor_ == 0 || value % divisor_ == 0);
  }
  [[nodiscard]] std::int64_t least() const { return ranges_.front().first; }
  [[nodiscard]] std::int64_t most() const { return ranges_.back().second; }
  [[nodiscard]] bool has_gaps() const { return ranges_.size() > 1; }
  [[nodiscard]] bool is_exact() const { return is_exact_; }

 private:
  using Range = std::pair<std::int64_t, std::int64_t>;  // both ends included

  std::size_t most_ranges_;
  std::vector<Range> ranges_{{0, 0}};
  std::int64_t divisor_ = 0;
  bool is_exact_ = true;
};

}  // namespace tools
