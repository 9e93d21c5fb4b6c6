// Places in a file.
#pragma once

#include <sys/types.h>

#include <algorithm>
#include <cstdint>
#include <map>

namespace tools::program {

constexpr off_t kSectorSize = 512, kBlockSize = 4096;
constexpr off_t kLargestFile = off_t{1} << 60;

struct ByteRange {
  off_t from = 0, to = kLargestFile;

  [[nodiscard]] off_t size() const { return std::max<off_t>(to - from, 0); }
  [[nodiscard]] bool empty() const { return to <= from; }
  [[nodiscard]] ByteRange within(ByteRange other) const { return {std::max(from, other.from), std::min(to, other.to)}; }
  [[nodiscard]] ByteRange whole_blocks() const {
    return empty() ? *this : ByteRange{from / kBlockSize * kBlockSize, (to + kBlockSize - 1) / kBlockSize * kBlockSize};
  }
};

// From the arguments of a call; empty if the kernel will refuse them.
inline ByteRange range_of(std::uint64_t from, std::uint64_t size) {
  if (std::max(from, size) >= kLargestFile / 2) return {0, 0};
  return {static_cast<off_t>(from), static_cast<off_t>(from + size)};
}

class ByteRanges {
 public:
  void add(ByteRange range) {
    if (range.empty()) return;
    const ByteRange joined = take_touching(range);
    begins_[joined.to] = joined.from;
  }
  void remove(ByteRange range) {
    if (range.empty()) return;
    const ByteRange joined = take_touching(range);
    add({joined.from, range.from});
    add({range.to, joined.to});
  }
  [[nodiscard]] bool covers(ByteRange range) const {
    const auto found = begins_.lower_bound(range.to);
    return range.empty() || (found != begins_.end() && found->second <= range.from);
  }
  [[nodiscard]] off_t size() const {
    off_t sum = 0;
    for (const auto& [to, from] : begins_) sum += to - from;
    return sum;
  }
  // REQUIRES: size() > 0.
  [[nodiscard]] ByteRange span() const { return {begins_.begin()->second, begins_.rbegin()->first}; }

 private:
  // Returns their union with `range`.
  ByteRange take_touching(ByteRange range) {
    for (auto one = begins_.lower_bound(range.from); one != begins_.end() && one->second <= range.to;
         one = begins_.erase(one))
      range = {std::min(range.from, one->second), std::max(range.to, one->first)};
    return range;
  }

  std::map<off_t, off_t> begins_;  // by their ends
};

}  // namespace tools::program
