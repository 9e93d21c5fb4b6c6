#include "sim/judge/expectations/silences.hpp"

#include "sim/judge/facts/parts.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

Silences::Silences(const GroupFacts& run)
    : run_{run}, nodes_(run.scenario.expect.suspected_within ? run.scenario.group.size() : 0) {}

// A built-in node trusts whom it hears. Others may go on suspecting.
void Silences::on_message(const core::Record& record) {
  if (nodes_.empty() || !run_.is_sign_of_life(record)) return;
  if (run_.scenario.test && run_.known_losses.suspected_by(record.node).has(record.peer)) return;
  measure({record.peer, record.node}, record.at, false);
  nodes_[record.node].heard[record.peer] = record.at;
}

void Silences::on_detector(const core::Record& record) {
  if (record.node >= nodes_.size()) return;
  if (record.kind == core::Kind::trust) {
    nodes_[record.node].heard.try_emplace(record.peer, record.at);
    return;
  }
  measure({record.peer, record.node}, record.at, true);
  suspicions_ += nodes_[record.node].heard.erase(record.peer);
}

void Silences::on_disturbance(const core::Record& record) {
  for (Member member = 0; member < nodes_.size(); ++member) {
    Node& node = nodes_[member];
    if (node.live == run_.connectivity.live(member)) continue;
    measure_all(member, record.at);
    node.live = !node.live;
    for (auto& [peer, heard] : node.heard) heard = record.at;
  }
  if (record.kind == core::Kind::crash && record.node < nodes_.size()) nodes_[record.node].heard.clear();
  if (run_.scenario.test && !nodes_.empty()) update_reach(record.at);
}

void Silences::update_reach(core::Instant at) {
  for (const GroupPart& part : divide(run_.connectivity.live_nodes(), run_).parts)
    part.members.each([&](std::size_t member) {
      Node& node = nodes_[member];
      for (auto& [peer, heard] : node.heard) {
        if (node.in_reach.has(peer) == part.members.has(peer)) continue;
        measure({peer, static_cast<Member>(member)}, at, false);
        heard = at;
      }
      node.in_reach = part.members;
    });
}

void Silences::end(core::Instant at) {
  for (Member member = 0; member < nodes_.size(); ++member) measure_all(member, at);
}

void Silences::measure(core::Link link, core::Instant until, bool suspected) {
  const Node& node = nodes_[link.to];
  const auto heard = node.heard.find(link.from);
  if (!node.live || node.in_reach.has(link.from)) return;
  if (heard != node.heard.end() && until - heard->second > longest_.length)
    longest_ = {link, heard->second, until - heard->second, suspected};
}

void Silences::measure_all(Member node, core::Instant until) {
  for (const auto& [peer, heard] : nodes_[node].heard) measure({peer, node}, until, false);
}

Expectation Silences::answer(Duration limit) const {
  const bool held = longest_.length <= limit;
  if (held && suspicions_ == 0)
    return {.name = "suspected_within", .held = true, .detail = "no node was silent for so long", .judged = 0};
  const Names names{run_.scenario.group};
  return {.name = "suspected_within",
          .held = held,
          .detail = names.of(longest_.link.to) + " heard nothing from " + names.of(longest_.link.from) + " for " +
                    in_seconds(longest_.length) + ", from " + in_seconds(longest_.from) + " on, " +
                    (longest_.suspected ? "before it suspected it" : "and did not suspect it") + "; the limit is " +
                    in_seconds(limit),
          .reason = Reason::late,
          .evidence = {.at = longest_.from + longest_.length}};
}

}  // namespace sim
