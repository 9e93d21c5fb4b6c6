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

 protected:
  ~StableStorage() = default;
};

}  // namespace net
