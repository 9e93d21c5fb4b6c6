// The facts of a run, typed. Traces, digests, invariants, viewers: all read these and nothing else.
// A record is small and flat; what few kinds need hangs off `event` or `more`, valid during the call only.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/event/event.hpp"
#include "core/message/type.hpp"
#include "core/trace/kind.hpp"
#include "core/trace/reason.hpp"

namespace core {

// The reasons in a `blocked` record. Only behind a disk does the event wait; else its client is turned away.
constexpr const char* kBlockedByDisk = "disk";
constexpr const char* kBlockedByCrash = "down";
constexpr const char* kBlockedByPause = "paused";
constexpr const char* kBlockedWithoutNode = "no node";

// recovering: it has lost its memory and asks the others; learner: it follows and has no vote.
enum class Role : std::uint8_t { follower, electing, claiming, leader, recovering, learner };
constexpr std::size_t kRoles = 6;

constexpr std::string_view name_of(Role role) {
  constexpr std::array<std::string_view, kRoles> names{"follower", "electing",   "claiming",
                                                       "leader",   "recovering", "learner"};
  return names[static_cast<std::size_t>(role)];
}

struct Link {
  Member from = 0, to = 0;
  friend constexpr auto operator<=>(const Link&, const Link&) = default;
};

// What only rare kinds carry.
struct Details {
  std::string text{};    // drop, reject, refused, lie, blocked: the reason; fault, heal: its name; violation: the
                         // invariant; application: the operation; log: the line
  std::string detail{};  // violation: what happened, in words; application: the result; send, recv, drop,
                         // request, answer: the type of a program's message
  std::vector<Member> nodes{};  // fault, heal: whom it strikes
  std::vector<Link> closed{};   // fault, heal: all links now closed, ascending
  std::string fact{};           // dispatch, light: the application's own, as bytes (core/app/payload.hpp); send, recv,
                                // drop, request, answer: the body of a program's message (empty: none came in time)
  // violation, if it is found only when the run is over:
  Instant happened = Instant::never();  // when it happened
  std::vector<EventId> requests{};      // of clients, which contradict each other
  // application: the rest of the result. A batch may have thousands of reads of one large value.
  std::shared_ptr<const std::string> rest{};
  // call, loss: as the program names it. A call has its type in `detail`. A loss has what has happened in `text`, the
  // sync that was missing in `detail`, and `number` bytes from the offset `seq` on.
  std::string file{};
  Instant written{};  // loss: the oldest of it
  // fault, heal of a fault with `from` and `to`: the nodes that these have meant. Not in the digest.
  std::vector<Member> senders{}, receivers{};
  std::vector<EventId> awaited{};      // hold: what the event waits for
  std::vector<std::string> carried{};  // send, fate: the names of the events in the message. Not in the digest.
};

// What a scenario calls its single events.
using EventNames = std::map<EventId, std::string>;

struct Record {
  Instant at{};  // true time since the start of the run
  Kind kind{};
  Role role{};            // role
  MessageType type{};     // send, recv, drop
  bool forgot = false;    // start, restart: its surviving state was damaged and dropped
  Member node = kNobody;  // whose record it is; drop: the receiver that did not get it
  Member peer = kNobody;  // send, fate: to; recv, drop: from; suspect, trust, refused, lie: whom; leader: the leader
                          // (kNobody = null)
  std::uint32_t phi_milli = 0;    // suspect, trust: for display, not in the digest
  bool left = false;              // crash: it has left the group, as it was asked to by `leave`
  Reason reason{};                // role: for display, not in the digest
  std::uint16_t lag_ms = 0;       // role, if the reason is a slow leader: its lag; likewise
  Epoch epoch = 0;                // role, leader, commit; order, store, deliver, snapshot: the entry's; send: own
  Seq seq = 0;                    // order, store, commit, deliver, ack, snapshot; start, restart: its state's;
                                  // send: its bytes, not in the digest (0: unknown)
  std::uint64_t number = 0;       // send, recv, drop: the message's; start, restart: incarnation; fault, heal, fate:
                                  // place in the file, from 0; release: nanoseconds that the event has waited
  EventId id{};                   // submit, order, store, deliver, ack, reject (null event: number 0), hold, release;
                                  // request, answer: the request's
  const Event* event = nullptr;   // submit, deliver; order, if it changes the voters
  const Details* more = nullptr;  // send, recv (of a program's message), drop, reject, refused, lie, fault, heal,
                                  // violation, dispatch, light, application, request, answer, log, hold, blocked
  const EventNames* names = nullptr;  // null: no event has a name so far
};

// Of the message in a `send`, `recv` or `drop`. Programs have types of their own.
inline std::string_view type_of_message(const Record& record) {
  return record.type == MessageType::program && record.more != nullptr ? record.more->detail : name_of(record.type);
}

// Null: the event has no name.
inline const std::string* name_in(const Record& record, EventId event) {
  if (record.names == nullptr) return nullptr;
  const auto found = record.names->find(event);
  return found == record.names->end() ? nullptr : &found->second;
}

// Of a `violation`.
inline Instant happened_at(const Record& record) {
  return record.more != nullptr && record.more->happened < record.at ? record.more->happened : record.at;
}

// Takes the records of one run, in order. An implementation copies what it wants to keep.
struct RecordSink {
  virtual ~RecordSink() = default;
  virtual void on(const Record& record) = 0;
  // False: `send`, `recv`, `drop` and `store` may be left out, which are most of all records. Asked once.
  [[nodiscard]] virtual bool needs_messages() const { return true; }
  // In place of some of the records that are left out, about one in 1,000; and before a failed check ends the run.
  virtual void on_time(Instant /*now*/) {}
};

}  // namespace core
