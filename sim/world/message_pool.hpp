// Messages in flight. A broadcast is one message with many references. Free slots are used again, so nothing is
// allocated any more once the pool has reached the size that the busiest moment needs.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/prefetch.hpp"
#include "core/message/message.hpp"

namespace sim {

class MessagePool {
 public:
  using Slot = std::uint32_t;
  static constexpr Slot kNone = UINT32_MAX;

  // Adds a message. The caller holds the first reference.
  Slot put(core::Message&& message) {
    if (free_.empty()) {
      free_.push_back(static_cast<Slot>(slots_.size()));
      slots_.emplace_back();
    }
    const Slot slot = free_.back();
    free_.pop_back();
    Entry& entry = slots_[slot];
    entry.bytes = core::size_of(message);
    entry.message = std::move(message);
    entry.references = 1;
    return slot;
  }

  void share(Slot slot) { ++slots_[slot].references; }

  // The last release frees the slot and the memory of the message.
  void release(Slot slot) {
    core::check(slots_[slot].references > 0, "a message is released once for each reference");
    if (--slots_[slot].references > 0) return;
    slots_[slot].message.body.emplace<core::Election>();
    free_.push_back(slot);
  }

  void prefetch(Slot slot) const { core::prefetch_all_of(slots_[slot]); }

  // Valid until the next put().
  [[nodiscard]] const core::Message& at(Slot slot) const { return slots_[slot].message; }
  // Size on the wire.
  [[nodiscard]] std::size_t bytes(Slot slot) const { return slots_[slot].bytes; }
  [[nodiscard]] std::size_t in_use() const { return slots_.size() - free_.size(); }

 private:
  struct Entry {
    core::Message message;
    std::size_t bytes = 0;
    std::uint32_t references = 0;
  };

  std::vector<Entry> slots_;
  std::vector<Slot> free_;
};

}  // namespace sim
