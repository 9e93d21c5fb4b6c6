// Events as release b5195b8f encoded them, in stores and in recordings: without a client and its number.
#pragma once

#include <memory>

#include "core/base/codec.hpp"
#include "core/event/event.hpp"

namespace net {

inline void get_old(core::Reader& in, core::EventRef& event) {
  core::Event read;
  in.get(read.id), in.get(read.depends_on), in.get(read.type), in.get(read.payload), in.get(read.rejects);
  event = std::make_shared<const core::Event>(std::move(read));
}

inline void get_old(core::Reader& in, core::Entry& entry) {
  in.get(entry.seq), in.get(entry.epoch), get_old(in, entry.event);
}

// Reads a field that may be a list of events or of entries.
template <class Field>
void get_old(core::Reader& in, Field& field) {
  if constexpr (std::is_same_v<Field, std::vector<core::EventRef>> || std::is_same_v<Field, std::vector<core::Entry>>) {
    std::uint64_t count = 0;
    for (in.get(count); count > 0 && in.ok(); --count) get_old(in, field.emplace_back());
  } else {
    in.get(field);
  }
}

}  // namespace net
