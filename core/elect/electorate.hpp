// The voters as one node sees them: who may lead, and who goes first. Rank counts only among nodes that are not
// *reserved*; core/placement says when a node is.
#pragma once

#include "core/elect/participation.hpp"
#include "core/replicate/replicated_log.hpp"
#include "core/step/peer_table.hpp"

namespace core {

struct Electorate {
  const Config& config;
  Member self;
  const ReplicatedLog& log;
  const PeerTable& peers;
  const Participation& participation;
  bool reserved = false;  // this node is
  bool waits = false;     // for missing voters: see core/elect/start_doubt.hpp

  [[nodiscard]] const MemberSet& voters() const { return log.voters().now(); }
  [[nodiscard]] bool sees_quorum() const { return peers.sees_quorum(log.voters(), log.quorum(config)); }
  [[nodiscard]] bool is_reserved(Member member) const {
    return member == self ? reserved : peers.view(member).reserved;
  }
  // This node may lead. A node that is reserved or about to stop leaves it to others, if there are any.
  [[nodiscard]] bool may_lead() const;
  // A voter above this node that could lead.
  [[nodiscard]] bool is_outranked_by(Member peer) const;
  // A voter above this node that could lead and does not leave it to others. Among reserved nodes, rank decides.
  [[nodiscard]] bool is_bullied_by(Member peer) const;
  // A quorum, this node included, trusts no leader.
  [[nodiscard]] bool quorum_has_no_leader() const;
};

}  // namespace core
