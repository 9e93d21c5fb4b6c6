// Events that were submitted at this node, until the group has decided them: sent to the leader, repeated,
// acknowledged.
#pragma once

#include <utility>
#include <vector>

#include "core/event/submission.hpp"
#include "core/order/client_table.hpp"
#include "core/order/outbox.hpp"
#include "core/step/context.hpp"

namespace core {

// The reason of a `reject` record if the node knows the decision only from a snapshot.
constexpr std::string_view kRejectedWhileAway = "rejected while this node was away";

class LocalEvents {
 public:
  explicit LocalEvents(Outbox outbox) : outbox_{std::move(outbox)} {}

  [[nodiscard]] const Outbox& outbox() const { return outbox_; }
  [[nodiscard]] bool empty() const { return outbox_.empty(); }

  EventId accept(const Context& c, Submission submission, std::uint64_t origin);
  // The outbox was empty: the wait for a repeat counts from now, not from the last decision.
  void restart_wait(const Context& c);

  // Sends all that the window allows and that was not sent yet. Events that have waited for the window are on the disk
  // by then, and need not wait for later writes. To know that, the node sends an empty SUBMIT to itself.
  void forward(const Context& c, Member next_hop);
  // That message is back. Call forward() next.
  void on_synced() { synced_ = std::exchange(syncing_, 0); }
  // The same for a node that leads. Nothing is lost on this way, so nothing is repeated.
  void forward_to_self(const Context& c);
  // There is another leader: all events count as not sent yet, and are repeated as soon as new ones.
  void on_new_leader() {
    outbox_.rewind();
    outbox_.repeat.stop();
    repeated_ = 0;
  }
  // True if the way to the leader has changed: then all events have to be sent again.
  bool on_route(Member next_hop);
  // The next hop did not hear this node for a while: what was sent is lost, and has been repeated more and more rarely.
  void on_heard_again(const Context& c);
  // Nothing has come back for some time.
  void on_timer(const Context& c, Member next_hop, bool relayed);
  void stop_repeating() { outbox_.repeat.stop(); }
  // The leader lacks some numbers.
  void resend(const Context& c, Member leader, const Resubmit& m) const;

  // The entry was delivered. If it decides an event of this node, that is logged, once.
  void on_delivered(const Context& c, const Entry& entry, std::uint64_t origin);
  // A snapshot has replaced entries, so some events may be decided. Their places in the order are not in it: so no
  // `ack` is logged for them.
  void on_snapshot(const Context& c, const ClientTable& clients, std::uint64_t origin);

  static void fields(auto& m, auto&& visit) {
    visit("outbox", m.outbox_), visit("longest_waits", m.longest_waits_), visit("next_hop", m.next_hop_);
    visit("synced", m.synced_), visit("syncing", m.syncing_), visit("repeated", m.repeated_);
  }

 private:
  Outbox outbox_;                    // durable
  std::uint32_t longest_waits_ = 0;  // that have passed since one of its events was decided
  std::uint64_t repeated_ = 0;       // the newest event that was under way at the last repeat
  Member next_hop_ = kNobody;        // to the leader, when last used
  // Numbers of events. Those up to `synced_` are on the disk, and no SUBMIT waits that they could overtake. The same
  // will hold for `syncing_` when the empty SUBMIT is back; 0: none is under way.
  std::uint64_t synced_ = 0, syncing_ = 0;
};

}  // namespace core
