// Which links may still be held up by a `link` fault that has ended: messages arrive in order, so what the fault
// delayed keeps back all that is sent later. A link is free when messages that were sent after the fault arrive in
// order. A connection that the fault has broken cannot be made anew before that queue is empty, so it is held up, too.
// With `transport: tcp`, heartbeats are datagrams, and arrive even while the connection waits for a retransmission. So
// the link also stays held up until the connection's first message after the fault has arrived or is dropped.
#pragma once

#include <vector>

#include "sim/judge/facts/connectivity.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

class HeldUpLinks {
 public:
  // REQUIRES: everything given outlives it.
  HeldUpLinks(const RunFacts& run, const Connectivity& connectivity)
      : run_{&run}, connectivity_{&connectivity}, has_tcp_{run.scenario.transport == TransportModel::tcp} {}

  void on_ended_faults();  // after each fault or heal record
  // Uses send, recv and drop records. True: a link that was held up for longer than a heartbeat interval is free again;
  // or a message came so late from a node that has stopped, which the others must take for alive.
  bool on(const core::Record& record);
  [[nodiscard]] bool empty() const { return links_.empty() && connections_.empty(); }
  // A message between two live nodes is held up.
  [[nodiscard]] bool any() const { return ends_.count() > 0; }
  [[nodiscard]] const BitSet& ends() const { return ends_; }  // of those links
  // To be called after each record about messages, nodes or links. Returns true if ends() has changed.
  bool update();

 private:
  void on_end(const std::vector<core::Member>& nodes);
  bool on_link(const core::Record& record, core::Link link);
  bool on_connection(const core::Record& record, core::Link link);
  [[nodiscard]] bool is_usable(core::Link link) const;
  [[nodiscard]] bool found_no_connection(const core::Record& drop) const;

  struct HeldUp {
    core::Link link;
    std::uint64_t message = 0;  // the first that was sent after the fault; 0: none yet
    core::Instant sent;
    // So many have arrived since. They may have overtaken others, so some more are timed, one after the other.
    int arrived = 0;
    bool overdue = false;                               // the one that is timed
    core::Instant broken_since = core::Instant::never();  // when the first was sent that found no connection
  };

  struct Connection {
    core::Link link;
    std::uint64_t message = 0;  // the first that was sent on it after the fault; 0: none yet
    core::Instant sent;
  };

  const RunFacts* run_;
  const Connectivity* connectivity_;
  bool has_tcp_;
  std::vector<HeldUp> links_;
  std::vector<Connection> connections_;
  BitSet ends_, ends_before_;
};

}  // namespace sim
