#include "sim/judge/ending/suspects.hpp"

#include "sim/judge/facts/parts.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {

using core::Kind;

Suspects::Suspects(const GroupFacts& run)
    : run_{run},
      knows_trust_{!run.scenario.observe.trust.empty()},
      nodes_(observes_suspicions(run.scenario) ? run.scenario.group.size() : 0) {}

void Suspects::on(const core::Record& record) {
  if (nodes_.empty()) return;
  Node& node = nodes_[record.node];
  if (record.kind == Kind::start || record.kind == Kind::restart) node = {};
  if (!knows_trust_ || (record.kind != Kind::suspect && record.kind != Kind::trust)) return;
  node.ever_suspected.insert(record.peer);
  node.last_change = record;
  ++node.changes;
}

void Suspects::on_message(const core::Record& record) {
  if (nodes_.empty() || !run_.is_sign_of_life(record)) return;
  nodes_[record.node].heard.insert(record.peer);
  nodes_[record.node].is_in_touch = nodes_[record.peer].is_in_touch = true;
}

std::string Suspects::first_out_of_touch(const BitSet& side) const {
  BitSet in_touch;
  for (Member node = 0; node < nodes_.size(); ++node)
    if (nodes_[node].is_in_touch) in_touch.insert(node);
  std::string text;
  side.minus(in_touch).any([&](std::size_t index) {
    const auto node = static_cast<Member>(index);
    if (side.count() == 1 || (in_touch.count() > 0 && !is_expected_among(in_touch, node, run_.scenario))) return false;
    text = Names{run_.scenario.group}.of(node) +
           " has exchanged no message with another node since its start, so it watches nobody";
    return true;
  });
  return text;
}

std::string Suspects::mistake_of(Member node, const BitSet& side) const {
  const Names names{run_.scenario.group};
  const BitSet& suspected = run_.known_losses.suspected_by(node);
  for (Member peer = 0; peer < nodes_.size(); ++peer) {
    if (side.has(peer) && suspected.has(peer) && knows_trust_)
      return names.of(node) + " suspects " + names.of(peer) + ", which runs and reaches it";
    const bool is_cut_off = !run_.connectivity.open({peer, node});
    const bool is_down = run_.nodes.state(peer) == NodeState::down;
    if ((is_down || is_cut_off) && nodes_[node].heard.has(peer) && !suspected.has(peer) && !run_.removed.has(peer))
      return names.of(node) + " does not suspect " + names.of(peer) +
             (is_down ? ", which is down" : ", which is cut off") +
             (nodes_[node].ever_suspected.has(peer)
                  ? ": it has taken that back, and has changed its mind " + counted(nodes_[node].changes, "time")
                  : " (if a node watches only its leader or a neighbour, leave `suspect` out)");
  }
  return "";
}

std::string Suspects::open_in(const BitSet& side, core::Instant steady_since) const {
  std::string text;
  if (nodes_.empty()) return text;
  side.any([&](std::size_t node) { return !(text = mistake_of(static_cast<Member>(node), side)).empty(); });
  if (text.empty()) text = first_out_of_touch(side);
  side.each([&](std::size_t index) {
    const Node& node = nodes_[index];
    if (!text.empty() || node.changes == 0 || node.last_change.at <= steady_since) return;
    const Names names{run_.scenario.group};
    text = names.of(node.last_change.node) + " has changed its mind " + counted(node.changes, "time") +
           ", last about " + names.of(node.last_change.peer) + " at " + in_seconds(node.last_change.at);
  });
  return text;
}

}  // namespace sim
