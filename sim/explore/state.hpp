// The state of a small group at one moment: real nodes, the messages between them, and what may still go wrong.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/node/node.hpp"
#include "sim/explore/ghost.hpp"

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
  unsigned hangs = 0;  // disks that stop syncing; a crash before they go on loses what was written meanwhile
  unsigned late = 0;   // links whose messages arrive after those of other links; otherwise the oldest arrives first
  unsigned together = kAny;  // limit for the sum of all these
  bool anytime = false;      // external events may come at any time; otherwise only while the group is at rest
  core::Epoch epochs = 3;    // states in which a node has promised a higher epoch are not followed

  [[nodiscard]] bool allow(Counter counter) const { return together > 0 && this->*counter > 0; }
  void use(Counter counter) { --(this->*counter), --together; }
  // The number of external events that one run can have, unless `together` limits it.
  [[nodiscard]] unsigned total() const {
    return crashes + losses + duplicates + suspicions + submits + hangs + (late == kAny ? 0 : late);
  }
};

// No limits: for paths whose steps alone say what happens.
Bounds unlimited();

struct InFlightMessage {
  std::shared_ptr<const core::Message> message;  // null: the notice that the sender has crashed
  std::uint64_t fingerprint = 0;
  std::uint64_t number = 0;  // order of sending among all messages; also their number in the trace
};

// An effect of a node whose disk hangs. It waits until the writes before it are synced.
struct HeldEffect {
  core::Effect effect;
  std::shared_ptr<const core::Effects> of;  // all effects of the step: facts and writes are in there
  InFlightMessage sent;                     // without a number; without a message if the effect sends none
  std::uint64_t fingerprint = 0;            // 0: it does not decide what can follow
};

// One member, live or not. States in which it is the same share this object.
struct Process {
  std::optional<core::Node> node;  // empty while it is down
  core::PersistentState disk;
  bool disk_hangs = false;
  std::vector<HeldEffect> held;  // oldest first
  std::uint64_t incarnation = 1;
  core::Instant now;  // its own clock: stands still, except that each timer that runs out moves it far ahead
  std::uint32_t immediate_timers = 0;       // bits of the timers that were set to run out at once
  std::uint32_t slow_timers = 0;            // bits of the timers that wait longer than a heartbeat interval
  std::uint64_t heartbeat_fingerprint = 0;  // of the heartbeat that it would send now
  core::Digest fingerprint;

  [[nodiscard]] bool is_immediate(core::Timer timer) const {
    return (immediate_timers >> static_cast<unsigned>(timer) & 1) != 0;
  }
};

// One direction of a link. First in, first out.
struct Channel {
  std::vector<InFlightMessage> in_flight;  // oldest first
  // Fingerprint of the last heartbeat that was sent and not lost; 0: none.
  std::uint64_t last_heartbeat = 0;
};

struct State {
  std::vector<std::shared_ptr<const Process>> processes;
  std::vector<Channel> channels;  // from * size + to
  Bounds left;                    // external events that may still come
  Ghost ghost;
  // Several external events in a row while the group is at rest are tried in one order only: by ascending rank. This is
  // the least rank that may come now. kNoExternal: none may come before the group is at rest again.
  std::uint8_t least_rank = 0;
  static constexpr std::uint8_t kNoExternal = 255;
  std::uint64_t messages_sent = 0;

  [[nodiscard]] std::size_t size() const { return processes.size(); }
  [[nodiscard]] bool up(core::Member member) const { return processes[member]->node.has_value(); }
  [[nodiscard]] const core::Node& node(core::Member member) const { return *processes[member]->node; }
  [[nodiscard]] Channel& channel(core::Member from, core::Member to) { return channels[from * size() + to]; }
  [[nodiscard]] const Channel& channel(core::Member from, core::Member to) const {
    return channels[from * size() + to];
  }
  // No message is in flight.
  [[nodiscard]] bool quiet() const;
  // The node's next heartbeat would contain something new for a peer.
  [[nodiscard]] bool has_news(core::Member from) const;
  // No node has news.
  [[nodiscard]] bool all_informed() const;
  // Quiet, and all informed.
  [[nodiscard]] bool at_rest() const { return quiet() && all_informed(); }
  [[nodiscard]] std::uint64_t oldest_message() const;  // its number; UINT64_MAX: there is none
  // Equal for states from which the same can follow.
  [[nodiscard]] core::Digest fingerprint() const;

 private:
  void hash_arrival_order(StateHasher& hasher) const;
};

}  // namespace sim
