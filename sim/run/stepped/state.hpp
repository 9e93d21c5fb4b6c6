// The state of a small group at one moment: real nodes, the messages between them, and what may still go wrong.
#pragma once

#include <algorithm>
#include <array>
#include <vector>

#include "sim/run/stepped/memory.hpp"

namespace sim {

// How many external events (crashes, losses, submissions ...) there may be in one run. Nodes, timers and messages do
// the rest by themselves.
struct Bounds {
  static constexpr unsigned kAny = ~0U;
  using Counter = unsigned Bounds::*;
  unsigned crashes = 1;
  unsigned losses = 1;
  unsigned duplicates = 0;
  unsigned suspicions = 2;  // of nodes that are live
  unsigned submits = 2;
  unsigned hangs = 0;   // disks that stop syncing; a crash before they go on loses what was written meanwhile
  unsigned leaves = 0;  // nodes that leave the group; they may join again
  unsigned late = 0;    // links whose messages arrive after those of other links; otherwise the oldest arrives first
  unsigned together = kAny;  // limit for the sum of all these
  bool anytime = false;      // external events may come at any time; otherwise only while the group is at rest
  bool replace = false;      // a new member may take the place of one that has left, once for each that leaves
  core::Epoch epochs = 3;    // states in which a node has promised a higher epoch are not followed

  [[nodiscard]] bool allow(Counter counter) const { return together > 0 && this->*counter > 0; }
  void use(Counter counter) { --(this->*counter), --together; }
  // The number of external events that one run can have, unless `together` limits it.
  [[nodiscard]] unsigned total() const {
    return crashes + losses + duplicates + suspicions + submits + hangs + leaves + (late == kAny ? 0 : late);
  }
  [[nodiscard]] unsigned most_together() const { return std::min(total(), together); }
};

// No limits: for paths whose steps alone say what happens.
Bounds unlimited();

struct InFlightMessage {
  const core::Message* message = nullptr;  // null: the notice that the sender has crashed
  std::uint64_t fingerprint = 0;
  std::uint64_t number = 0;  // order of sending among all messages; also their number in the trace
  core::Link link;
  bool is_heartbeat = false;
};

// It points to its parts, which never change and which the model that made it owns.
struct State {
  std::array<const Outline*, kMostExplored> processes{};
  const Ghost* ghost = nullptr;
  std::vector<InFlightMessage> in_flight;  // oldest first; each link keeps that order
  // By sender and receiver: fingerprint of the last heartbeat that was sent and not lost; 0: none.
  std::array<std::array<std::uint64_t, kMostExplored>, kMostExplored> last_heartbeat{};
  Bounds left;  // external events that may still come
  core::Member size = 0;
  // Several external events in a row while the group is at rest are tried in one order only: by ascending rank. This is
  // the least rank that may come now. kNoExternal: none may come before the group is at rest again.
  std::uint8_t least_rank = 0;
  static constexpr std::uint8_t kNoExternal = 255;
  std::uint64_t messages_sent = 0;

  [[nodiscard]] bool up(core::Member member) const { return processes[member]->up; }
  [[nodiscard]] const core::Node& node(core::Member member) const { return *processes[member]->process->node; }
  // The next message to arrive on the link; null: none is in flight there.
  [[nodiscard]] const InFlightMessage* oldest(core::Link link) const;
  // No message is in flight.
  [[nodiscard]] bool quiet() const { return in_flight.empty(); }
  // The node's next heartbeat would contain something new for a peer.
  [[nodiscard]] bool has_news(core::Member from) const;
  // No node has news.
  [[nodiscard]] bool all_informed() const;
  // Quiet, and all informed.
  [[nodiscard]] bool at_rest() const { return quiet() && all_informed(); }
  // Equal for states from which the same can follow.
  [[nodiscard]] core::Digest fingerprint() const;

  // From now on it points to copies in `store`. `copies`: of processes, by key, to share them between states.
  void move_to(Store& store, DigestMap<const Outline*>& copies);
};

}  // namespace sim
