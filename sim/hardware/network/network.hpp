// The simulated network: which members can talk to each other, how long a message takes, and which messages are lost.
// It stores no messages. It decides the fate of each message, and the caller schedules the arrival.
//
// Every directed link has a random stream of its own and draws one word per message, whatever happens to the message.
// So the fate of a message depends neither on other links, nor on the number of nodes, nor on faults that have ended.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/base/rng.hpp"
#include "core/base/time.hpp"
#include "sim/hardware/network/geometry.hpp"
#include "sim/hardware/network/link_models.hpp"
#include "sim/hardware/network/link_queue.hpp"
#include "sim/hardware/network/planned_fates.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

// What happens to a message that is sent now.
struct Fate {
  enum class Kind : std::uint8_t { arrives, lost, closed } kind = Kind::arrives;  // closed: the link is closed
  core::Instant at;                                                               // arrives: when
  core::Instant copy = core::Instant::never();  // arrives: when its duplicate arrives; never: it has none
};

// A change of links as a value, so that it can be sent to another process that has a network like this one.
struct LinkChange {
  enum class Kind : std::uint8_t { close, patch, lift, lift_all, lift_among, mend, stop_loss } kind = Kind::close;
  std::uint32_t number = 0;  // patch: index of the link fault in the scenario; lift: the handle
  Links links;               // close, patch
  Members members;           // lift_among: ascending
};

// Every message takes 5 ms, and none is lost.
LinkModel plain_network();

class Network {
 public:
  // Link models: network.default, then network.links in order (their targets are names or `all`).
  Network(const Scenario& scenario, std::uint64_t seed);

  // Messages on one link arrive in the order of sending, but for the share that may overtake. Two can arrive at the
  // same instant, so the caller has to schedule arrivals in the order of sending, and a duplicate after its original. A
  // lost message has used bandwidth; a message to a closed link has not. If the scenario prescribes the fate of the
  // message (found by its type), that replaces the random one, and later messages do not wait for its arrival.
  // REQUIRES: on each link, `now` never goes back.
  Fate send(core::Instant now, Member from, Member to, std::size_t bytes, core::MessageType type = {},
            std::string_view called = {}, std::span<const std::string> carried = {});

  // No fault in force closes the link. A node always reaches itself.
  [[nodiscard]] bool open(Member from, Member to) const { return closed_[from].empty() || !closed_[from][to]; }

  // How the link behaves now: its usual model with all changes in force. Those for some types of message count where
  // they make it worse.
  LinkModels::Ready model(Member from, Member to);
  // The median for messages of any type.
  Duration usual_latency(Member from, Member to) { return models_[link(from, to).model].latency->at(UINT64_MAX / 2); }
  // Some link does not behave like the default one.
  [[nodiscard]] bool has_changes() const { return !overlays_.empty(); }

  // When the notice that the connection broke, sent now, arrives: after all messages sent before it and before all sent
  // later, except for those that may overtake, and unless the scenario prescribes the time. On a link where every
  // message may overtake, message delays say nothing about the connection; there the notice takes the default latency
  // and delays nothing else. Uses a random stream of its own, so it does not change the fate of any message.
  core::Instant latency_from(core::Instant now, Member from, Member to);

  // Each of these puts a fault into force. The handle names it until lift(). Several faults may close the same link.
  using Handle = std::uint32_t;
  Handle close(Links links);
  Handle patch(Links links, const LinkPatch& patch);  // for each key, the newest patch in force wins
  void lift(Handle handle);                           // no effect if it was lifted already
  void lift_all();
  void lift_among(const Members& members);  // ascending; only for the links between two of them
  void mend();                              // all open links are plain from now on
  void stop_loss();                         // they lose nothing, and else stay as they are
  // Does one of the above. Two networks with the same history are in the same state and return the same handles.
  Handle apply(const LinkChange& change, const std::vector<Fault>& faults);
  // To be called after a change: what waits for a link that a fault had thinned is sent at the present rate. The caller
  // moves the arrivals that it has scheduled.
  SoonerArrivals drain(core::Instant now);

  // When the messages in transit have arrived, so that no later one has to wait for them.
  [[nodiscard]] core::Instant clear_at() const;
  // All links that are closed now, ascending.
  [[nodiscard]] Links closed() const;

 private:
  // State of one directed link; half a cache line.
  struct LinkState {
    core::Instant last_arrival;  // of the messages that must not be overtaken
    core::Instant busy_until;    // the sender is still sending earlier messages
    core::Rng rng;
    std::uint32_t model = 0;  // index in models_
  };
  struct Closure {
    Handle handle;
    Links links;
  };
  struct Overlay {
    Handle handle;
    Links links;  // ascending
    LinkPatch patch;
  };
  static constexpr Handle kPermanent = 0;  // of network.links

  LinkState& link(Member from, Member to) {
    if (links_[from].empty()) create_links(from);
    return links_[from][to];
  }
  Fate send_on(LinkState& state, const PlannedFate* plan, core::Instant now, std::size_t bytes, std::uint64_t word);
  Fate send_with_care(core::Link link, std::string_view type, const PlannedFate* plan, core::Instant now,
                      std::size_t bytes, std::uint64_t word);
  // Null: no change for this type is in force.
  LinkState* lane_of_type(core::Link link, std::string_view type);
  static Fate prescribed_fate(const PlannedFate& plan, LinkState& state, Duration latency);
  void create_links(Member from);
  void choose_models(Member from);
  void choose_models(const Links& links);
  void mark_closed(const Links& links);

  std::uint64_t seed_;
  std::size_t size_;
  LinkModels models_;
  std::uint32_t usual_model_ = 0;  // of a link without overlays
  PlannedFates fates_;
  std::vector<std::vector<LinkState>> links_;  // by sender, then receiver; empty until the sender sends
  std::vector<std::vector<bool>> closed_;      // by sender, then receiver; empty if nothing was ever closed
  std::vector<Closure> closures_;              // in force, oldest first
  std::vector<Overlay> overlays_;              // in force, oldest first; network.links before all others
  Handle last_handle_ = kPermanent;
  bool has_types_ = false;                                       // some change was only for some types of message
  std::map<std::pair<core::Link, std::string>, LinkState> lanes_;  // of these, by link and type
  bool is_thinned_ = false;                                        // a fault in force sets a bandwidth
  std::map<std::pair<core::Link, std::string>, LinkQueue> queues_;  // meanwhile; by link, and the type of a lane
};

}  // namespace sim
