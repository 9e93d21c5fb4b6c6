// Which members of the well quorum are exempt from `progress` at present, and by which exemption. If those that are
// not exempt make no quorum, or the leader is exempt, all are.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "sim/judge/deadlines/election_times.hpp"
#include "sim/judge/verdict/exemptions.hpp"

namespace sim {

class ExemptMembers {
 public:
  // REQUIRES: everything given outlives it, and knows each record first.
  ExemptMembers(const QuorumWatch& quorum, const ElectionTimes& elections)
      : quorum_{quorum}, elections_{elections}, nodes_(quorum.sources().scenario.group.size()) {}

  // None of these shows before the next refresh().
  void on_change(const QuorumChange& change, core::Instant at);
  void on_new_leader(core::Instant at);
  void on_held_up(const BitSet& ends) { held_up_ = ends; }
  // The scenario has dropped or delayed a message on this link.
  void on_lost(core::Link link, core::MessageType type, core::Instant at);
  // The member has delivered something. Returns true if it has caught up with that.
  bool on_state(Member member);

  void refresh(core::Instant at);
  [[nodiscard]] std::optional<Exemption> of(std::size_t member) const { return nodes_[member].exempt; }
  // When refresh() is due because an exemption reaches its bound.
  [[nodiscard]] core::Instant valid_until() const { return valid_until_; }

 private:
  struct Node {
    std::array<core::Instant, kExemptions> until{};
    std::optional<Exemption> exempt;
    core::Instant left;          // the quorum, for the last time
    bool in_touch = false;       // and has missed no message since
    core::Instant seeks_until;   // it has returned, and may take until then to find the leader
    core::Seq must_have = 0;     // it lags until it has delivered up to here
    bool awaits_leader = false;  // and is exempt for that
    core::Instant loses_since;   // of the present series of prescribed losses
  };

  void grant(std::size_t member, Exemption exemption, core::Instant until);
  void let_catch_up(std::size_t member, core::Instant at);
  [[nodiscard]] std::optional<Exemption> own_exemption(Member member, bool led, core::Instant at);
  bool lasts(core::Instant until, core::Instant at);

  const QuorumWatch& quorum_;
  const ElectionTimes& elections_;
  std::vector<Node> nodes_;
  BitSet held_up_;  // the ends of links
  core::Instant valid_until_ = core::Instant::never();
};

}  // namespace sim
