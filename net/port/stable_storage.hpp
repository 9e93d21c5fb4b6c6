// Durable storage: records are on disk when write() returns. Only EventsDecided may get there with a later record.
#pragma once

#include <span>

#include "core/store/persistent_state.hpp"

namespace net {

class StableStorage {
 public:
  // Writes all records. If it throws, they may be stored or not, and no more can be written.
  virtual void write(std::span<const core::WriteAheadRecord> records) = 0;
  // Does a short step of work that no record waits for. Called after each write, and again while it returns true.
  virtual bool maintain() { return false; }
  // See PersistentState::delivered. The node's thread notes it, also during a write; the writer's thread syncs it.
  virtual void note_delivered(core::Point) {}
  virtual void sync_delivered() {}

 protected:
  ~StableStorage() = default;
};

}  // namespace net
