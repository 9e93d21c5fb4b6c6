// Carries messages between members: keeps them while they are in flight, schedules their arrivals, and records what
// happens to each.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>

#include "sim/hardware/network/network.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/run/record/timeline.hpp"
#include "sim/run/world/decision_log.hpp"
#include "sim/run/world/message_pool.hpp"
#include "sim/run/world/tcp_mesh.hpp"

namespace sim {

class Transport final : public LostArrivals {
 public:
  // `decisions`: where to log how messages travel; null: nowhere. REQUIRES: all outlive the transport.
  Transport(const Scenario& scenario, Timeline& timeline, Network& network, Recorder& recorder, DecisionLog* decisions);

  // Adds a message that can be sent to any number of members. The caller releases it after the last send.
  MessagePool::Slot add(core::Message&& message) { return pool_.put(std::move(message)); }
  void release(MessagePool::Slot slot) { pool_.release(slot); }

  // Records `send`. Then either schedules the arrival, or records `drop` if the message is lost or the link is closed.
  void send(core::Link link, MessagePool::Slot slot, core::Epoch epoch);

  // To be called after each change of the links: see Network::drain().
  void drain();

  // Null without `transport: tcp`.
  [[nodiscard]] TcpMesh* tcp() { return tcp_.get(); }

  // REQUIRES for all below: `due` is an arrival. Each arrival ends with received() and release(), or with one drop.
  [[nodiscard]] bool open(const Due& due) const {
    return network_.open(due.peer(), due.node()) && (!tcp_ || tcp_->admits({due.peer(), due.node()}));
  }
  [[nodiscard]] const core::Message& message(const Due& due) { return pool_.at(due.arg); }
  void prefetch(const Due& due) const { pool_.prefetch(due.arg); }
  void received(const Due& due);  // records `recv`
  void drop_at_closed_link(const Due& due) { drop(due, closed_); }
  void drop_at_dead_node(const Due& due) { drop(due, down_); }

 private:
  void on_lost(const Due& arrival) override { drop(arrival, tcp_->runs(arrival.node()) ? closed_ : down_); }
  void name_events_in(MessagePool::Slot slot);
  void send_by_tcp(core::Link link, MessagePool::Slot slot, core::Epoch epoch);
  std::uint64_t schedule(core::Link link, MessagePool::Slot slot, const Fate& fate);
  void write(core::Record record, MessagePool::Slot slot, const core::Details* reason = nullptr);  // of a `drop`
  void drop(const Due& due, const core::Details& reason);

  Timeline& timeline_;
  Network& network_;
  Recorder& recorder_;
  DecisionLog* decisions_;
  MessagePool pool_;
  std::unique_ptr<TcpMesh> tcp_;
  core::Details contents_;                    // of the newest `send` of a message that can carry events
  core::Details program_message_;             // of the newest record, if it is about one
  const core::Details lost_, closed_, down_;  // the reasons in `drop` records
  bool names_events_ = false;         // an item of `messages` has an `event`
  std::vector<std::string> carried_;  // then: those of the message that is being sent
};

}  // namespace sim
