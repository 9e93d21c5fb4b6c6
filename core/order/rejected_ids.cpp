#include "core/order/rejected_ids.hpp"

#include "core/order/outbox.hpp"

namespace core {
namespace {

// Stored snapshots may have a plain list of ids instead. This stands in place of its length, unless there is no id.
constexpr std::uint64_t kRangesFollow = UINT64_MAX;
static_assert(RejectedIds::kMostRanges > Outbox::kMostEvents);

}  // namespace

void RejectedIds::append(std::uint64_t origin, Range range) {
  std::deque<Range>& ranges = ranges_[origin];
  if (range.first > range.second || (!ranges.empty() && range.first <= ranges.back().second)) return;
  if (!ranges.empty() && range.first == ranges.back().second + 1)
    ranges.back().second = range.second;
  else
    ranges.push_back(range);
  if (ranges.size() <= kMostRanges) return;
  ranges[1].first = ranges[0].first;
  ranges.pop_front();
}

bool RejectedIds::contains(EventId id) const {
  const auto origin = ranges_.find(id.origin);
  if (origin == ranges_.end()) return false;
  const auto range = std::ranges::lower_bound(origin->second, id.number, {}, &Range::second);
  return range != origin->second.end() && range->first <= id.number;
}

void RejectedIds::encode(Writer& out) const {
  if (!ranges_.empty()) out.put(kRangesFollow);
  out.put(ranges_);
}

void RejectedIds::decode(Reader& in) {
  ranges_.clear();
  std::uint64_t count = 0;
  in.get(count);
  if (count == kRangesFollow) {
    decltype(ranges_) read;
    in.get(read);
    for (const auto& [origin, ranges] : read)
      for (const Range& range : ranges) append(origin, range);
    return;
  }
  for (EventId id; count > 0 && in.ok(); --count) {
    in.get(id);
    insert(id);
  }
}

}  // namespace core
