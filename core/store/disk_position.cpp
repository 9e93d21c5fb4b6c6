#include "core/store/disk_position.hpp"

namespace core {

// Entries count only if they are known to be those of the epoch's leader: others may still be cut. A leader tells of
// entries before it has synced them.
DiskPosition position_shown_by(const Message& message) {
  if (const auto* m = std::get_if<Heartbeat>(&message.body))
    return {m->epoch, m->leader != message.from && m->last.epoch == m->epoch ? m->last.seq : 0};
  if (const auto* m = std::get_if<Ack>(&message.body); m != nullptr && m->voter == message.from)
    return {m->epoch, m->matched};
  if (const auto* m = std::get_if<Promise>(&message.body)) return {m->epoch, 0};
  if (const auto* m = std::get_if<Claim>(&message.body)) return {m->epoch, 0};
  return {};
}

std::uint64_t last_event_of(std::uint64_t origin, const Log& log, const ClientTable& decided, Seq applied) {
  for (Seq seq = log.size(); seq > applied; --seq)
    if (const EventId id = log.at(seq).event->id; id.origin == origin) return id.number;
  return decided.last_of(origin);
}

}  // namespace core
