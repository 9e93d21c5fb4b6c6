// The fault `rollback`: a disk goes back to an old copy, as with the snapshot of a volume. Nothing on it shows that, so
// only a peer can notice it: one that has seen a later start of the node, or a later state
// (core/store/disk_position.hpp).
//
// Members compare that whenever they meet. So the copy is noticed as soon as such a peer runs and is connected, and
// at the start if there is no quorum without one.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "core/store/disk_position.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/run/world/simulated_host.hpp"

namespace sim {

class OldCopies {
 public:
  // REQUIRES: all outlive this.
  OldCopies(const core::Config& group, std::vector<SimulatedHost>& hosts, const Network& network)
      : group_{group}, hosts_{hosts}, network_{network}, machines_(group.size()) {}

  // The next start finds the disk as it is now; if the node is down, as it was before its last start.
  void take(Member member);
  void on_message(core::Instant now, Member to, const core::Message& message);
  // Before a new process reads its disk: puts the copy back, or damages the disk if the copy is noticed.
  void on_start(Member member);
  // This running member has an old copy, and meets a peer that notices it.
  [[nodiscard]] bool is_noticed_now(Member member) const;

 private:
  struct Seen {
    std::uint64_t start = 0;  // is synced, unlike the rest
    core::DiskPosition position{};
    core::Instant asked{};
  };
  struct Copy {
    core::PersistentState state;
    std::uint64_t start = 0;  // the last that it knows of
  };
  struct Machine {
    Copy before_start;
    std::optional<Copy> comes_back;
    std::optional<Copy> unnoticed;  // that the present process has started with
    std::vector<Member> witnesses;  // had seen a later state before that start
    std::map<Member, Seen> seen;    // of others
  };

  [[nodiscard]] bool has_seen_later(Member peer, Member member, const Copy& copy) const;
  [[nodiscard]] bool meets(Member peer, Member member) const;
  [[nodiscard]] bool is_noticed_at_start(Member member, const Copy& copy) const;

  const core::Config& group_;
  std::vector<SimulatedHost>& hosts_;
  const Network& network_;
  std::vector<Machine> machines_;
};

}  // namespace sim
