// How far the disk of a member has come. Until the member loses its memory, this never goes back: so a disk that is
// behind what a peer has seen of it is an old copy. Real nodes and the simulator both notice it by these rules. They do
// not hold under `quorum: none`, where a log may be cut within an epoch.
#pragma once

#include <compare>

#include "core/message/message.hpp"
#include "core/store/persistent_state.hpp"

namespace core {

struct DiskPosition {
  Epoch promised = 0;
  Seq entries = 0;  // the end of the log
  friend auto operator<=>(const DiskPosition&, const DiskPosition&) = default;
};

inline DiskPosition position_of(const PersistentState& state) {
  return {state.promised, state.log.size()};
}

// What the disk of its sender had at least, when this message left.
DiskPosition position_shown_by(const Message& message);

// The highest number of an event of this origin in the log; `decided` covers the entries up to `applied`. An event is
// on the disk of its origin before any other member has it.
std::uint64_t last_event_of(std::uint64_t origin, const Log& log, const ClientTable& decided, Seq applied);

}  // namespace core
