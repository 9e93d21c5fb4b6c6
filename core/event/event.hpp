// The contents of the total order: events of origins, and entries that a leader writes for the group itself.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.hpp"

namespace core {

// Immutable once made; logs, messages and deliveries share one copy through an EventRef.
struct Event {
  EventId id;
  std::vector<EventId> depends_on;  // delivered before this one, or this one is rejected
  std::string type;                 // the application's; for the group's own: "epoch_started", "rejected"
  std::string payload;              // opaque bytes; for "rejected": the reason, in words
  EventId rejects;                  // "rejected": the event that is rejected; otherwise see since_of()
  // A client may number its events itself. Then it can submit one again, at any member, and the group orders it once.
  std::string client{};             // empty: it does not; "rejected": of the event that is rejected
  std::uint64_t client_number = 0;  // ascending

  static void fields(auto& m, auto&& visit) {
    visit("id", m.id), visit("depends_on", m.depends_on), visit("type", m.type), visit("payload", m.payload);
    visit("rejects", m.rejects), visit("client", m.client), visit("client_number", m.client_number);
  }
  friend bool operator==(const Event&, const Event&) = default;
};

// A numbered event may name a position in the order, its `since`: no copy of the event was decided up to there. The
// position travels in the field `rejects`, which members of all releases store and pass on unchanged.
inline EventId encode_since(std::optional<Seq> since) {
  return since ? EventId::of(0, *since + 1) : EventId{};
}
inline std::optional<Seq> since_of(const Event& event) {
  if (event.id.internal() || event.rejects.number == 0) return std::nullopt;
  return event.rejects.number - 1;
}
// The event that this entry rejects; null if the entry is no rejection.
inline EventId rejected_by(const Event& entry) {
  return entry.id.internal() ? entry.rejects : EventId{};
}

// The type of the events by which a live group admits a member: see net/discovery/membership.hpp.
constexpr std::string_view kMemberAdmitted = "member_admitted";
// Opens the key-value store of a live group: see core/apps/key_value/on_demand_store.hpp.
constexpr std::string_view kStoreOpened = "bellwether.store_opened";
// A node that has delivered it has all that was acknowledged before the backup began.
constexpr std::string_view kBackupStarted = "bellwether.backup_started";

// Applications of users get no such events.
constexpr bool is_of_live_group(std::string_view type) {
  return type == kMemberAdmitted || type == kStoreOpened || type == kBackupStarted;
}

using EventRef = std::shared_ptr<const Event>;

// Bytes that an event takes in a window, a buffer or on the wire.
inline std::size_t size_of(const Event& event) {
  return 48 + event.type.size() + event.payload.size() + event.depends_on.size() * sizeof(EventId) +
         event.client.size();
}

// An event and its place in the log. Equal (seq, epoch) means equal event, on every node.
struct Entry {
  Seq seq = 0;
  Epoch epoch = 0;  // in which it was sequenced
  EventRef event;

  [[nodiscard]] Point point() const { return {epoch, seq}; }
  static void fields(auto& m, auto&& visit) { visit("seq", m.seq), visit("epoch", m.epoch), visit("event", m.event); }
  friend bool operator==(const Entry& a, const Entry& b) {
    return a.seq == b.seq && a.epoch == b.epoch && (a.event == b.event || *a.event == *b.event);
  }
};

}  // namespace core
