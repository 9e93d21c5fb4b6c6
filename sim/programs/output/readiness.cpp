#include "sim/programs/output/readiness.hpp"

#include <algorithm>

#include "core/group/names.hpp"
#include "sim/base/text/excerpt.hpp"

namespace sim {

Readiness::Readiness(const Scenario& scenario)
    : scenario_{scenario}, ready_{"observe.ready", scenario.observe.ready, scenario.group} {
  for (const ServerSetup& setup : scenario.servers->nodes) {
    Node& node = nodes_.emplace_back();
    if (!awaits_readiness(scenario)) node.started = {};
    if (!ready_.given() || setup.commands.empty()) node.matched = {};
  }
}

void Readiness::on_servers_started(core::Instant now, Member node) {
  nodes_[node].started = std::min(nodes_[node].started, now);
}

void Readiness::on_line(core::Instant now, Member node, const std::string& line) {
  if (nodes_[node].matched != core::Instant::never()) return;
  nodes_[node].last_line = line;
  if (ready_.matches(line, node)) nodes_[node].matched = now;
}

core::Instant Readiness::all_started_at() const {
  return std::ranges::max_element(nodes_, {}, &Node::started)->started;
}

core::Instant Readiness::all_ready_at() const {
  return std::ranges::max_element(nodes_, {}, &Node::ready_at)->ready_at();
}

std::string Readiness::awaited_by(Member node) const {
  for (const std::string& name : scenario_.servers->nodes[node].after) {
    const Member other = core::member_named(scenario_.group, name).value_or(node);
    if (other != node && nodes_[other].ready_at() == core::Instant::never()) return name;
  }
  return "";
}

std::string Readiness::why_not(Member node) const {
  const Node& own = nodes_[node];
  if (!may_begin(node)) return "still waits for " + awaited_by(node) + ", as its `after` says";
  if (own.started == core::Instant::never() && !scenario_.servers->nodes[node].setup.empty())
    return "has not ended its `setup`; a command that keeps running belongs under `server`";
  return "has printed no line that matches " + ready_.description() +
         (own.last_line.empty() ? "; if it logs to a file, name that in `observe.files`"
                                : "; its last one is '" + tools::cut(own.last_line, 200) + "'");
}

// Those that only wait for others come last.
void Readiness::end(core::Effects& out) const {
  for (const bool has_begun : {true, false})
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      const auto node = static_cast<Member>(i);
      if (nodes_[i].ready_at() != core::Instant::never() || may_begin(node) != has_begun) continue;
      out.fact({.kind = core::Kind::violation, .node = node},
               core::Details{.text = "never-ready", .detail = scenario_.group.members[i].name + " " + why_not(node)});
    }
}

}  // namespace sim
