#include "core/elect/epoch_gate.hpp"

namespace core {

bool passes_gate(MessageType type, Member from, Epoch epoch, const EpochState& epochs, Role role) {
  const bool own_claim = role == Role::claiming && epoch == epochs.promised();
  const bool voted_for = epoch == epochs.promised() && epochs.vote() == from;
  const bool followed = epoch == epochs.followed().epoch;
  switch (type) {
    case MessageType::promise:  // answers to a claim of this node
    case MessageType::refuse:
    case MessageType::entries:
      return own_claim;
    case MessageType::fetch:  // the claimant that has this node's vote
      return voted_for;
    case MessageType::ack:
    case MessageType::nack:
    case MessageType::resubmit:
    case MessageType::join:
    case MessageType::leave:
      return followed;
    case MessageType::state_wanted:
      return followed || voted_for;
    case MessageType::state_sync:
      return role == Role::claiming ? own_claim : followed;
    case MessageType::order:  // of the epoch followed, or of a leader that this node does not know yet
      return epoch >= epochs.promised();
    case MessageType::heartbeat:  // these announce epochs, or belong to none
    case MessageType::election:
    case MessageType::answer:
    case MessageType::claim:
    case MessageType::coordinator:
    case MessageType::submit:
    case MessageType::recover:
    case MessageType::recovery:
    case MessageType::settings:
    case MessageType::fragment:  // the message that they make up is judged when it is complete
    case MessageType::fragment_ack:
    case MessageType::probe:
    case MessageType::probe_ack:
    case MessageType::program:
      return true;
  }
  return false;
}

}  // namespace core
