#include "sim/base/queue/due_wheel.hpp"

#include <bit>
#include <iterator>
#include <numeric>

namespace sim {
namespace {

constexpr std::size_t kFewEvents = 48;  // up to here, an insertion sort is faster than a radix sort
constexpr int kDigitBits = DueWheel::kSliceBits / 2;
constexpr std::size_t kDigits = std::size_t{1} << kDigitBits;
static_assert(2 * kDigitBits == DueWheel::kSliceBits, "two digits tell the instant within a slice");

void insertion_sort(std::span<Due> events) {
  for (std::size_t sorted = 1; sorted < events.size(); ++sorted) {
    const Due due = events[sorted];
    std::size_t hole = sorted;
    for (; hole > 0 && due.at < events[hole - 1].at; --hole) events[hole] = events[hole - 1];
    events[hole] = due;
  }
}

// A counting sort by the digit of the time that begins at bit `shift`.
void sort_by_digit(std::span<const Due> events, int shift, std::span<Due> sorted) {
  const auto digit_of = [shift](const Due& due) { return static_cast<std::size_t>(due.at.ns >> shift) % kDigits; };
  std::array<std::uint32_t, kDigits> places{};
  for (const Due& due : events) ++places[digit_of(due)];
  std::exclusive_scan(places.begin(), places.end(), places.begin(), std::uint32_t{0});
  for (const Due& due : events) sorted[places[digit_of(due)]++] = due;
}

// Stable. REQUIRES: all are of one slice.
void sort_by_time(std::span<Due> events) {
  if (events.size() <= kFewEvents) return insertion_sort(events);
  std::vector<Due> by_low_digit(events.size());
  sort_by_digit(events, 0, by_low_digit);
  sort_by_digit(by_low_digit, kDigitBits, events);
}

}  // namespace

void DueWheel::add_chunk(std::uint64_t place) {
  used_[place / kWordBits] |= bit_of(place);
  Chunks& chunks = waiting_[place];
  if (spare_.empty()) {
    chunks.emplace_front();
    return;
  }
  chunks.splice_after(chunks.before_begin(), spare_, spare_.before_begin());
  --spares_;
}

void DueWheel::turn(core::Instant limit) {
  if (present_.capacity() > kKeptRoom) present_ = std::vector<Due>{};
  present_.clear();
  next_ = 0;
  const std::uint64_t used = size_ > 0 ? next_used_slice() : UINT64_MAX;
  slice_ = std::max(slice_, std::min(used, slice_of(limit)));
  if (slice_ != used) return;
  gather(slice_ % kSlices);
  sort_by_time(present_);
}

// REQUIRES: some event waits.
std::uint64_t DueWheel::next_used_slice() const {
  for (std::uint64_t slice = slice_ + 1;; slice += kWordBits - slice % kWordBits) {
    const std::uint64_t used = used_[slice % kSlices / kWordBits] >> (slice % kWordBits);
    if (used != 0) return slice + static_cast<std::uint64_t>(std::countr_zero(used));
  }
}

// Moves the events of this place to `present_`, in the order of their pushes.
void DueWheel::gather(std::uint64_t place) {
  used_[place / kWordBits] &= ~bit_of(place);
  Chunks& chunks = waiting_[place];
  chunks.reverse();
  while (!chunks.empty()) {
    const Chunk& chunk = chunks.front();
    for (const Due& due : std::span{chunk.events}.first(chunk.size)) present_.push_back(due);
    recycle_first(chunks);
  }
}

void DueWheel::recycle_first(Chunks& chunks) {
  if (spares_ * Chunk::kRoom >= kKeptRoom) return chunks.pop_front();
  chunks.front().size = 0;
  spare_.splice_after(spare_.before_begin(), chunks, chunks.before_begin());
  ++spares_;
}

std::size_t DueWheel::capacity() const {
  std::size_t chunks = spares_;
  for (const Chunks& waiting : waiting_) chunks += static_cast<std::size_t>(std::ranges::distance(waiting));
  return present_.capacity() + chunks * Chunk::kRoom;
}

}  // namespace sim
