#include "tools/runs/report/suspicions.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/text/group_text.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/units.hpp"

namespace tools {
namespace {

std::vector<core::Member> members_in(const std::vector<core::Record>& records, core::Member core::Record::*field) {
  std::set<core::Member> members;
  for (const core::Record& record : records) members.insert(record.*field);
  return {members.begin(), members.end()};
}

// After irregular heartbeats, the longest silence that the detector allows may end before φ reaches the threshold.
std::string phi_text(const std::vector<core::Record>& records, std::uint32_t threshold) {
  const auto rounded = [](const core::Record& record) {
    const std::uint32_t tenths = (record.phi_milli + 50) / 100;
    return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
  };
  const auto [least, most] = std::ranges::minmax(records, {}, &core::Record::phi_milli);
  return "φ " + rounded(least) + (rounded(least) == rounded(most) ? "" : " to " + rounded(most)) +
         (least.phi_milli + 100 < threshold ? ", after the longest silence allowed" : "");
}

}  // namespace

void Suspicions::on(const core::Record& record) {
  if (record.node < nodes_.size()) on_node(record);
  if (record.kind != core::Kind::fault) return;
  const sim::FaultType& type = sim::type_of(record);
  if (type.has(sim::effect::kStop) && type.has(sim::effect::kLoseWrites))
    for (const core::Member member : record.more->nodes) nodes_.at(member).powered = false;
}

void Suspicions::on_node(const core::Record& record) {
  Node& node = nodes_[record.node];
  switch (record.kind) {
    case core::Kind::start:
    case core::Kind::restart:
      node.present = node.powered = true;
      node.suspects.clear();
      node.silent_to.clear();
      break;
    case core::Kind::crash:
      flush();
      node.present = !record.left;
      for (std::size_t peer = 0; peer < nodes_.size() && node.powered; ++peer) node.reset.insert(peer);
      break;
    case core::Kind::suspect:
      on_suspect(record);
      break;
    case core::Kind::trust:
      node.suspects.erase(record.peer);
      if (nodes_.at(record.peer).silent_to.has(record.node)) add(Change::trust, record);
      break;
    default:
      break;
  }
}

// A broken connection is suspected at the φ of no silence at all.
void Suspicions::on_suspect(const core::Record& record) {
  nodes_[record.node].suspects.insert(record.peer);
  Node& peer = nodes_.at(record.peer);
  if (!peer.present) return;
  const bool fixed = scenario_.group.timing.detector == core::DetectorKind::fixed;
  const bool low = record.phi_milli < std::min(scenario_.group.timing.phi_threshold_milli / 2, 300U);
  add(low && has_timing() && (!fixed || peer.reset.has(record.node)) ? Change::broken_connection : Change::silence,
      record);
  peer.reset.erase(record.node);
  peer.silent_to.insert(record.node);
  if (run_.nodes.runs(record.peer) && !first_mistake_) first_mistake_ = record.at;
  if (!run_.terms.all().empty() && run_.terms.all().back().leader == record.peer) leaders_.insert(record.peer);
}

void Suspicions::add(Change change, const core::Record& record) {
  if (!pending_.empty() && record.at > pending_.front().record.at + scenario_.group.timing.heartbeat_interval * 3)
    flush();
  pending_.push_back({change, record});
}

void Suspicions::flush() {
  using Records = std::vector<core::Record>;
  std::map<std::pair<Change, core::Member>, Records> by_peer;
  for (const auto& [change, record] : std::exchange(pending_, {})) by_peer[{change, record.peer}].push_back(record);
  std::map<std::pair<Change, std::vector<core::Member>>, Records> by_nodes;
  for (const auto& [key, records] : by_peer)
    std::ranges::copy(records, std::back_inserter(by_nodes[{key.first, members_in(records, &core::Record::node)}]));
  for (const auto& [key, records] : by_nodes) lines_.push_back(line_of(key.first, records));
  leaders_.clear();
}

StoryLine Suspicions::line_of(Change change, const std::vector<core::Record>& records) const {
  const core::Config& group = scenario_.group;
  const auto nodes = members_in(records, &core::Record::node), peers = members_in(records, &core::Record::peer);
  std::string text = members_text(nodes, group) + (change == Change::trust ? " trust" : " suspect") +
                     (nodes.size() == 1 ? "s " : " ") + members_text(peers, group);
  if (change == Change::trust)
    text += " again";
  else if (change == Change::broken_connection)
    text += ": the connection broke";
  else if (has_timing())
    text += group.timing.detector == core::DetectorKind::phi
                ? " at " + phi_text(records, group.timing.phi_threshold_milli)
                : " after " + sim::show(group.timing.fixed_timeout) + " of silence";
  const auto [first, last] = std::ranges::minmax(records, {}, &core::Record::at);
  if (last.at - first.at > group.timing.heartbeat_interval / 10)
    text += " (" + (nodes.size() > 2 ? group.members[first.node].name + " first, " : "") + "the last at " +
            sim::in_seconds(last.at) + ")";
  const bool of_leader = std::ranges::any_of(peers, [&](core::Member peer) { return leaders_.has(peer); });
  const bool has_first_mistake = std::ranges::any_of(
      records, [&](const core::Record& one) { return one.kind == core::Kind::suspect && one.at == first_mistake_; });
  const bool minor = !scenario_.test && (change != Change::silence || !of_leader);
  return {first.at, first.kind, first.node, text, minor, has_first_mistake ? Stays::always : Stays::no};
}

std::vector<StoryLine> Suspicions::take_lines() {
  flush();
  return std::exchange(lines_, {});
}

}  // namespace tools
