// A timing wheel for the events of about the next second. Time is cut into slices. An event waits, unsorted, with the
// others of its slice, and they are sorted when the wheel turns to it. So an event costs the same however many wait.
//
// Events of one instant come out in the order in which they were pushed.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <forward_list>
#include <span>
#include <vector>

#include "sim/base/queue/due.hpp"

namespace sim {

class DueWheel {
 public:
  static constexpr int kSliceBits = 18;  // of nanoseconds: about a quarter of a millisecond
  static constexpr std::uint64_t kSlices = 4096;

  // The instant lies after the present slice, and within one revolution.
  [[nodiscard]] bool has_place_for(core::Instant at) const {
    return slice_of(at) > slice_ && slice_of(at) < slice_ + kSlices;
  }

  // REQUIRES: has_place_for(due.at).
  [[gnu::always_inline]] void push(const Due due) {
    const std::uint64_t place = slice_of(due.at) % kSlices;
    Chunks& chunks = waiting_[place];
    if (chunks.empty() || chunks.front().size == Chunk::kRoom) add_chunk(place);
    Chunk& chunk = chunks.front();
    chunk.events[chunk.size++] = due;
    ++size_;
  }

  // Events of the present slice are left.
  [[nodiscard]] bool has_present() const { return next_ < present_.size(); }

  // Goes on to the next slice that has events, but not beyond that of `limit`. REQUIRES: !has_present().
  void turn(core::Instant limit);

  // The earliest event. Both REQUIRE: has_present().
  [[nodiscard]] const Due& top() const { return present_[next_]; }
  Due pop() {
    --size_;
    return present_[next_++];
  }

  // The events that are left of the present slice, in order. Valid until the next turn.
  [[nodiscard]] std::span<const Due> present() const { return std::span{present_}.subspan(next_); }

  [[nodiscard]] std::size_t size() const { return size_; }
  // So many events fit into the memory that it holds.
  [[nodiscard]] std::size_t capacity() const;

 private:
  static constexpr std::size_t kKeptRoom = 4096;  // events; the memory of a larger burst is given back
  static constexpr std::uint64_t kWordBits = 64;

  // The events of a slice are in small blocks: arrays would each keep the size of their busiest moment, and a list of
  // single events would miss the cache for each.
  struct Chunk {
    static constexpr std::size_t kRoom = 10;
    std::size_t size = 0;
    std::array<Due, kRoom> events;
  };
  using Chunks = std::forward_list<Chunk>;

  static std::uint64_t slice_of(core::Instant at) { return static_cast<std::uint64_t>(at.ns) >> kSliceBits; }
  static std::uint64_t bit_of(std::uint64_t place) { return std::uint64_t{1} << (place % kWordBits); }

  void add_chunk(std::uint64_t place);
  [[nodiscard]] std::uint64_t next_used_slice() const;
  void gather(std::uint64_t place);
  void recycle_first(Chunks& chunks);

  std::size_t size_ = 0;
  std::uint64_t slice_ = 0;   // the present one, counted from the start of the run
  std::vector<Due> present_;  // its events, in order
  std::size_t next_ = 0;      // those before this index are gone
  Chunks spare_;
  std::size_t spares_ = 0;
  std::array<std::uint64_t, kSlices / kWordBits> used_{};  // a bit for each place that has events
  std::array<Chunks, kSlices> waiting_;                    // by place; the newest chunk is the first
};

}  // namespace sim
