// The effects of one step of a node while they are carried out: how far the simulator has come.
#pragma once

#include <algorithm>
#include <vector>

#include "core/step/effects.hpp"
#include "sim/run/world/message_pool.hpp"

namespace sim {

struct EffectBatch {
  core::Member node = core::kNobody;  // whose step it was; kNobody: there is no step
  std::uint64_t incarnation = 0;      // of the process that took the step
  core::Effects effects;
  std::size_t next = 0;                  // index of the first effect whose turn has not come yet
  std::vector<MessagePool::Slot> slots;  // by message: its slot in the pool, once it was sent for the first time

  bool write_through = false;  // its writes take no time, and its node gets the messages to itself at once
  bool own_handled = false;    // ... and has had them
  // Only if they do take time:
  bool first = true;             // no earlier step of the node waits
  bool waits = false;            // for its turn, or for a sync. What need not wait is carried out meanwhile
  std::size_t early = 0;         // ... and has been, before this index
  std::size_t written = 0;       // disk writes before this index are in the cache
  std::uint64_t last_write = 0;  // number of the last of them, by Disk::written()
  std::uint64_t needs = 0;       // it waits until so many writes are safe

  [[nodiscard]] bool done() const { return next == effects.list().size(); }
  [[nodiscard]] bool all_written() const { return written == effects.list().size(); }

  // Makes room for the next step. Keeps the allocated memory.
  void clear() {
    node = core::kNobody;
    effects.clear();
    slots.clear();
    next = early = written = 0;
    last_write = needs = 0;
    write_through = own_handled = waits = false;
    first = true;
  }
};

}  // namespace sim
