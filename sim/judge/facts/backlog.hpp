// How much a member has to fetch until it has all that the group has delivered.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/scenario/load_rate.hpp"

namespace sim {

struct Volume {
  std::uint64_t events = 0, bytes = 0;

  // Of the event in a `submit` or `deliver` record.
  static Volume of(const core::Record& record) {
    return {1, kEventOverhead + (record.event != nullptr ? record.event->payload.size() : 0)};
  }
  friend Volume operator+(Volume a, Volume b) { return {a.events + b.events, a.bytes + b.bytes}; }
  friend Volume operator-(Volume a, Volume b) { return {a.events - b.events, a.bytes - b.bytes}; }
};

class Backlog {
 public:
  void on_deliver(const core::Record& record) {
    if (record.seq == bytes_up_to_.size()) bytes_up_to_.push_back(bytes_up_to_.back() + Volume::of(record).bytes);
  }
  // The highest number that any node has delivered.
  [[nodiscard]] core::Seq last() const { return bytes_up_to_.size() - 1; }
  // The entries from `next` on.
  [[nodiscard]] Volume from(core::Seq next) const {
    const core::Seq has = std::min(next - 1, last());
    return {last() - has, bytes_up_to_.back() - bytes_up_to_[static_cast<std::size_t>(has)]};
  }

 private:
  std::vector<std::uint64_t> bytes_up_to_{0};  // by number
};

}  // namespace sim
