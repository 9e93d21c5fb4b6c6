#include "core/elect/electorate.hpp"

namespace core {

bool Electorate::may_lead() const {
  if (!voters().has(self) || participation.recovering() || participation.divergence() || waits) return false;
  const bool retiring = participation.retiring();
  return !(retiring || reserved) || !peers.another_can_lead(voters(), !retiring);
}

bool Electorate::is_outranked_by(Member peer) const {
  const bool candidate = participation.retiring() || !peers.view(peer).not_a_candidate;
  return candidate && voters().has(peer) && config.outranks(peer, self);
}

bool Electorate::is_bullied_by(Member peer) const {
  return is_outranked_by(peer) && (reserved || !is_reserved(peer));
}

bool Electorate::quorum_has_no_leader() const {
  return log.is_quorum(config, self,
                       [&](Member peer) { return peers.links().hears(peer) && peers.view(peer).leader == kNobody; });
}

}  // namespace core
