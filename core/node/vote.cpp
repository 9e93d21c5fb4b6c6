#include "core/node/vote.hpp"

#include <algorithm>

#include "core/elect/bully_election.hpp"
#include "core/node/leadership.hpp"
#include "core/placement/placement.hpp"

namespace core {
namespace {

// Even a claim that is refused casts doubt on the leader. Two claims of the same epoch end each other; the lower node
// waits then, or they might do so again and again.
void take_note(NodeParts& node, const Context& c, Member claimant, Epoch epoch) {
  if (node.role != Role::leader) node.epochs.doubt(c, node.peers.links());
  const bool duel = node.claim && epoch == node.epochs.promised() && c.config.outranks(claimant, c.self);
  if (duel && (!node.peers.view(claimant).reserved || node.is_reserved()))
    node.election->yield_to(claimant, c.now + EpochClaim::window_of(c, epoch + 1, node.last_led()));
}

// A node that refuses by its rank must lead itself, if nobody does.
void refuse(NodeParts& node, const Context& c, Member claimant, Epoch epoch, Refusal why) {
  c.send(claimant, Refuse{epoch, why, std::max(node.epochs.highest_known(), node.epochs.promised())});
  if (why == Refusal::outranks && !node.epochs.followed().trusted) stand_for_election(node, c);
}

void send_promise(const NodeParts& node, const Context& c, Member claimant, Epoch epoch) {
  c.send(claimant, Promise{epoch, node.log.entries().last(), node.log.crashes()});
}

void promise(NodeParts& node, const Context& c, Member claimant, Epoch epoch, Reason reason) {
  node.epochs.promise(c, epoch, claimant);
  node.election->on_claim_over();
  node.election->yield_to(kNobody, {});
  c.timers.stop(Timer::candidacy);  // whatever was planned before, the claimant gets its time
  const bool has_restarted = !node.has_followed() && node.log.entries().size() > 0;  // the claimant must know that
  stop_trusting_leader(node, c, has_restarted, c.now + EpochClaim::window_of(c, epoch, node.last_led()), reason);
  send_promise(node, c, claimant, epoch);
}

}  // namespace

void vote(NodeParts& node, const Context& c, Member claimant, Epoch epoch) {
  take_note(node, c, claimant, epoch);
  const bool is_repeat = epoch == node.epochs.promised() && claimant == node.epochs.vote();
  if (is_repeat) return send_promise(node, c, claimant, epoch);

  if (epoch <= node.epochs.promised()) return refuse(node, c, claimant, epoch, Refusal::promised);
  const Stance stance = node.placement->weigh_claim(node.situation(c), claimant, epoch);
  if (stance.objection) return refuse(node, c, claimant, epoch, *stance.objection);
  promise(node, c, claimant, epoch, stance.reason);
}

}  // namespace core
