// The recent gaps between heartbeats, and their mean and standard deviation. Integers only: microseconds, with sums
// wide enough for any window.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/prefetch.hpp"
#include "core/base/time.hpp"

namespace core {

// Of the gaps of one peer. The gaps themselves are in GapWindows.
class GapStatistics {
 public:
  [[nodiscard]] Duration mean() const;
  [[nodiscard]] Duration stddev() const;  // population form

  static void fields(auto& m, auto&& visit) { visit("count", m.count_), visit("oldest", m.oldest_); }

 private:
  friend class GapWindows;
  __extension__ using Wide = unsigned __int128;

  void add(std::uint32_t us) { sum_ += us, sum_of_squares_ += Wide{us} * us; }
  void remove(std::uint32_t us) { sum_ -= us, sum_of_squares_ -= Wide{us} * us; }

  Wide sum_of_squares_ = 0;
  std::uint64_t sum_ = 0;
  std::uint32_t count_ = 0;
  std::uint32_t oldest_ = 0;  // its place in the window, once that is full
};

// A window of gaps for each of several peers, all in one array: in a group of a thousand, a million small allocations
// took a sixth of the memory and of the time.
class GapWindows {
 public:
  GapWindows() = default;
  // Each starts with two made-up gaps, `expected` minus and plus a quarter, so that mean and deviation exist at once.
  GapWindows(Duration expected, std::size_t peers);
  // The statistics of these two. REQUIRES: nothing was added yet.
  [[nodiscard]] GapStatistics first_statistics() const;

  // Adds a gap to the window and the statistics of a peer; beyond `window` samples the oldest is dropped.
  // REQUIRES: window >= 2, the same in every call.
  void add(std::size_t peer, GapStatistics& statistics, Duration gap, std::uint32_t window);

  // Fetches the memory that the next gap of the peer will probably need: most peers have as many gaps as any.
  void prefetch(std::size_t peer) const { prefetch_line(&gaps_us_[newest_ * peers_ + peer]); }

  static void fields(auto& m, auto&& visit) { visit("gaps_us", m.gaps_us_); }

 private:
  std::size_t peers_ = 0;
  std::size_t newest_ = 0;              // the place in the window that was written last
  std::vector<std::uint32_t> gaps_us_;  // by place in the window, then by peer; as many places as any peer has used
};

// Both for a single peer.
class Arrivals : public GapStatistics {
 public:
  explicit Arrivals(Duration expected = Duration::ms(500)) : window_{expected, 1} {
    static_cast<GapStatistics&>(*this) = window_.first_statistics();
  }
  void add(Duration gap, std::uint32_t window) { window_.add(0, *this, gap, window); }

  static void fields(auto& m, auto&& visit) { GapStatistics::fields(m, visit), visit("window", m.window_); }

 private:
  GapWindows window_;
};

}  // namespace core
