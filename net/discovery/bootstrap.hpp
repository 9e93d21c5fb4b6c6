// Founds a group, once: a pure state machine that gets announcements and changes what the node has to store.
// - A node that has signed nothing proposes a list of founders (BootstrapConfig) when it has heard as many nodes as are
//   expected, itself included, none of them has signed, and it has the lowest id. It signs its own proposal: the nodes
//   with the lowest ids.
// - A node that has signed nothing signs the first list that it gets and that contains it.
// - When all founders on a list are known to have signed it, the group is founded.
// A node signs nothing while one of its seeds is silent: that may be a member of a group which exists already.
// A node signs one list in its life. So of two lists with a common founder at most one is ever signed by all.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "net/discovery/announcement.hpp"

namespace net {

// Must be on disk before it is announced.
struct BootstrapState {
  std::optional<BootstrapConfig> config;  // the signed list, or that of the group to join
  bool founded = false;
  bool lost_state = false;  // it is a founder that has lost its memory
};

class Bootstrap {
 public:
  struct Options {
    std::string group;
    std::size_t expect = 0;  // number of founders; 0: the node only joins existing groups
    std::size_t places = 16;
    core::Duration timeout = core::Duration::s(6);  // a node is absent after this time without an announcement
    core::Duration calm = core::Duration::ms(300);  // wait before a proposal, counted from the last new node
    GroupId id = 0;                                 // for a group that this node proposes
    core::Instant not_before{};  // no proposal: a group that has this node as a member gets the time to say so
  };

  Bootstrap(Options options, Peer self, BootstrapState state);

  // Both return true when the state has changed. Announcements of other groups are ignored. on_timer() is to be called
  // regularly; `now`: any monotonic clock.
  bool on_announcement(core::Instant now, const Announcement& announcement);
  bool on_timer(core::Instant now);
  // A seed that has not answered yet; empty: all have.
  void await_seed(std::string seed) { silent_seed_ = std::move(seed); }

  [[nodiscard]] const BootstrapState& state() const { return state_; }
  // What prevents the group from being founded, or this node from joining, if waiting does not help; else empty.
  [[nodiscard]] const std::string& problem() const { return problem_; }
  // "heard 2 of 3: n1 and n3".
  [[nodiscard]] std::string progress(core::Instant now) const;

 private:
  struct Heard {
    Identity identity;
    std::size_t expect = 0;
    std::optional<BootstrapConfig> config;
    core::Instant at;
  };

  void remember(core::Instant now, const Announcement& announcement);
  bool on_founded_group(core::Instant now, const BootstrapConfig& config);
  bool sign(core::Instant now, const BootstrapConfig& config);
  bool check_founded(core::Instant now);
  bool propose(core::Instant now);
  void compare_expectations(core::Instant now);
  void find_missing_founders(core::Instant now);
  void complain(core::Instant now, std::string problem);
  [[nodiscard]] bool has_signed(core::Id128 founder) const;  // this node's list
  [[nodiscard]] bool is_present(core::Instant now, core::Id128 id) const;
  [[nodiscard]] std::vector<Identity> present(core::Instant now) const;

  Options options_;
  Peer self_;
  BootstrapState state_;
  std::map<core::Id128, Heard> heard_;        // the other nodes
  core::Instant last_new_node_{};             // when a new node was last heard
  std::optional<core::Instant> waits_since_;  // for the signatures of the others
  std::string silent_seed_, problem_;
  core::Instant complained_{};  // when the problem was last found
};

}  // namespace net
