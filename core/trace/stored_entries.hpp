// The `store` records, by which a runtime tells what the disk of a node has of the log.
#pragma once

#include <span>

#include "core/trace/record.hpp"

namespace core {

inline void tell_stored(Member node, std::span<const Entry> entries, RecordSink& notes) {
  for (const Entry& entry : entries)
    notes.on({.kind = Kind::store, .node = node, .epoch = entry.epoch, .seq = entry.seq, .id = entry.event->id});
}

}  // namespace core
