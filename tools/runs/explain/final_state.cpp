#include "tools/runs/explain/final_state.hpp"

#include <map>
#include <ranges>

#include "sim/scenario/node_traits.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

constexpr std::size_t kMostShown = 12;

Branch newest(std::string title, const std::set<RecordIndex>& records) {
  Branch branch{std::move(title), kNoRecord, {}};
  for (const RecordIndex index : records | std::views::reverse | std::views::take(kMostShown))
    branch.records.insert(index);
  return branch;
}

// Of each node since its start: its last delivery, the leader that it names, and each suspicion that it keeps.
std::set<RecordIndex> last_reports(const CausalGraph& graph, RecordIndex end) {
  std::map<core::Member, std::map<std::pair<Kind, core::Member>, RecordIndex>> nodes;
  for (RecordIndex index = 0; index < end; ++index) {
    const Record& r = graph.at(index);
    if (r.kind == Kind::crash) nodes.erase(r.node);
    if (r.kind == Kind::deliver || r.kind == Kind::leader) nodes[r.node][{r.kind, r.node}] = index;
    if (r.kind == Kind::suspect) nodes[r.node][{Kind::suspect, r.peer}] = index;
    if (r.kind == Kind::trust) nodes[r.node].erase({Kind::suspect, r.peer});
  }
  std::set<RecordIndex> records;
  for (const auto& [node, reports] : nodes)
    for (const auto& [topic, index] : reports) records.insert(index);
  return records;
}

// The last message from one running node to another, if none has followed in the second half of the overtime.
std::set<RecordIndex> last_before_silence(const CausalGraph& graph, RecordIndex end, core::Instant overtime) {
  std::map<core::Link, RecordIndex> last;
  std::set<core::Member> down;
  for (RecordIndex index = 0; index < end; ++index) {
    const Record& r = graph.at(index);
    if (r.kind == Kind::crash) down.insert(r.node);
    if (r.kind == Kind::restart) down.erase(r.node);
    if (r.kind == Kind::send && r.node != r.peer) last[{r.node, r.peer}] = index;
  }
  const core::Instant middle = overtime + (graph.at(end - 1).at - overtime) / 2;
  std::set<RecordIndex> records;
  for (const auto& [link, index] : last)
    if (graph.at(index).at < middle && !down.contains(link.from) && !down.contains(link.to)) records.insert(index);
  return records;
}

}  // namespace

std::vector<Branch> final_state(const CausalGraph& graph, RecordIndex end, const sim::Scenario& scenario) {
  std::vector<Branch> branches{newest("What the nodes have reported last", last_reports(graph, end))};
  if (node_traits(scenario).use_sockets && !has_clients(scenario))
    branches.push_back(newest("The last packets of links that have fallen silent",
                              last_before_silence(graph, end, core::Instant{} + scenario.duration)));
  return branches;
}

}  // namespace tools
