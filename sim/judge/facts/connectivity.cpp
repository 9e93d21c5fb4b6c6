#include "sim/judge/facts/connectivity.hpp"

#include <algorithm>
#include "sim/scenario/faults.hpp"

namespace sim {

using core::Kind;
using core::Link;
using core::Member;

Connectivity::Connectivity(const core::Config& group, const Electorate& electorate, const Conditions& conditions)
    : group_{&group}, electorate_{&electorate}, conditions_{&conditions}, nodes_(group.size()) {}

bool is_preferred(const core::Config& group, Member a, Member b) {
  const bool b_stands_by = group.members[b].standby;
  return group.members[a].standby == b_stands_by ? group.outranks(a, b) : b_stands_by;
}

void Connectivity::on(const core::Record& record) {
  switch (record.kind) {
    case Kind::start:
    case Kind::restart:
      clear_refusals(record.node);
      set_state(record.node, State::live, record.at);
      break;
    case Kind::resume:
      set_state(record.node, State::live, record.at);
      break;
    case Kind::crash:
      set_state(record.node, State::down, record.at);
      break;
    case Kind::pause:
      set_state(record.node, State::paused, record.at);
      break;
    case Kind::fault:
    case Kind::heal:
      on_fault(record);
      break;
    case Kind::refused:
      refuse(record.node, record.peer);
      break;
    case Kind::leave:
      break;
    default:
      return;
  }
  compute_components();
}

void Connectivity::set_state(Member member, State state, core::Instant at) {
  if (member >= nodes_.size()) return;
  Node& node = nodes_[member];
  if (live(member) && state != State::live) node.stopped_at = at;
  if (state == State::live) node.started = true;
  node.state = state;
}

void Connectivity::on_fault(const core::Record& record) {
  if (record.more == nullptr) return;
  const FaultType& type = type_of(record);
  if (type.has(effect::kHeal)) link_faults_.clear();
  if (type.has(effect::kDegradeLinks)) on_link_fault(record);
  if (type.has(effect::kCalm)) calm_links(record.more->nodes);
  update_disks(record.at);
  set_faulted(record.more->closed, record.at);
  update_closed();
}

void Connectivity::set_faulted(std::vector<Link> links, core::Instant at) {
  std::erase_if(links, [&](Link link) { return link.from >= nodes_.size() || link.to >= nodes_.size(); });
  if (!std::ranges::is_sorted(links)) std::ranges::sort(links);
  std::vector<core::Instant> since;
  since.reserve(links.size());
  for (const Link link : links) since.push_back(std::min(closed_since(link), at));
  faulted_ = std::move(links);
  faulted_since_ = std::move(since);
}

core::Instant Connectivity::closed_since(Link link) const {
  const auto found = std::ranges::lower_bound(faulted_, link);
  if (found == faulted_.end() || *found != link) return core::Instant::never();
  return faulted_since_[static_cast<std::size_t>(found - faulted_.begin())];
}

void Connectivity::update_disks(core::Instant at) {
  any_hangs_ = false;
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    const bool hangs = conditions_->hangs(static_cast<Member>(i));
    if (hangs && live(static_cast<Member>(i))) nodes_[i].stopped_at = at;
    nodes_[i].hangs = hangs;
    any_hangs_ = any_hangs_ || hangs;
  }
}

void Connectivity::on_link_fault(const core::Record& record) {
  const LinkFault fault{record.number, record.more->nodes};
  if (record.kind == Kind::fault) return link_faults_.push_back(fault);
  const auto found = std::find(link_faults_.begin(), link_faults_.end(), fault);
  if (found != link_faults_.end()) link_faults_.erase(found);
}

// `calm` restores the links between two of its members. So link faults that concern only such links are over.
void Connectivity::calm_links(std::vector<Member> members) {
  std::sort(members.begin(), members.end());
  std::erase_if(link_faults_, [&](const LinkFault& fault) {
    return std::all_of(fault.nodes.begin(), fault.nodes.end(),
                       [&](Member node) { return std::binary_search(members.begin(), members.end(), node); });
  });
}

void Connectivity::refuse(Member a, Member b) {
  if (a >= nodes_.size() || b >= nodes_.size()) return;
  refused_.insert({{a, b}, {b, a}});
  update_closed();
}

void Connectivity::clear_refusals(Member node) {
  if (std::erase_if(refused_, [&](Link link) { return link.from == node || link.to == node; }) != 0) update_closed();
}

void Connectivity::update_closed() {
  closed_ = faulted_;
  closed_.insert(closed_.end(), refused_.begin(), refused_.end());
  std::sort(closed_.begin(), closed_.end());
}

BitSet Connectivity::live_nodes() const {
  BitSet all;
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    if (live(static_cast<Member>(node))) all.insert(node);
  }
  return all;
}

bool Connectivity::any_majority() const {
  return std::any_of(components_.begin(), components_.end(),
                     [](const Component& component) { return component.majority; });
}

bool Connectivity::open(Link link) const {
  return !std::binary_search(closed_.begin(), closed_.end(), link);
}

void Connectivity::compute_components() {
  components_.clear();
  clean_ = true;
  reach_quorum_.clear();
  const std::vector<BitSet> reached = reachable();
  BitSet placed;
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    if (live(static_cast<Member>(node)) && !placed.has(node)) add_component(static_cast<Member>(node), reached, placed);
  }
}

// The nodes that each live node reaches directly, itself included. Empty if all reach all, the usual case.
std::vector<BitSet> Connectivity::reachable() {
  const bool matters =
      std::any_of(closed_.begin(), closed_.end(), [&](Link link) { return live(link.from) && live(link.to); });
  if (!matters) return {};
  std::vector<BitSet> table(nodes_.size(), live_nodes());
  for (const auto [from, to] : closed_) {
    table[from].erase(to);
    table[to].erase(from);
    if (live(from) && live(to) && open({to, from})) clean_ = false;
  }
  return table;
}

// Adds the component of a node that is in none yet, by following the links from it.
void Connectivity::add_component(Member first, const std::vector<BitSet>& reach, BitSet& placed) {
  Component component;
  std::vector<std::size_t> found{first};
  if (reach.empty()) {
    component.members = live_nodes();
    found.clear();
    component.members.each([&](std::size_t node) { found.push_back(node); });
  }
  component.members.insert(first);
  for (std::size_t i = 0; i < found.size(); ++i) {
    if (!reach.empty()) {
      reach[found[i]].minus(component.members).each([&](std::size_t next) {
        component.members.insert(next);
        found.push_back(next);
      });
    }
    placed.insert(found[i]);
  }
  const BitSet& voters = electorate_->remembering();
  const bool together = reach.empty() && electorate_->is_quorum(component.members);
  for (const std::size_t node : found) {
    const auto member = static_cast<Member>(node);
    const bool quorum = reach.empty() ? together : electorate_->is_quorum(reach[node]);
    if (quorum) reach_quorum_.insert(node);
    component.majority = component.majority || (quorum && voters.has(node));
    clean_ = clean_ && (reach.empty() || reach[node].count() == found.size());
    if (!electorate_->may_lead(member)) continue;
    if (component.highest == core::kNobody || is_preferred(*group_, member, component.highest))
      component.highest = member;
  }
  components_.push_back(std::move(component));
}

}  // namespace sim
