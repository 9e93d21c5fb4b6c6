#include "sim/judge/facts/connectivity.hpp"

#include <algorithm>
#include "sim/scenario/faults.hpp"

namespace sim {

using core::Kind;
using core::Link;
using core::Member;

Connectivity::Connectivity(const RunFacts& run, const Electorate& electorate)
    : run_{&run}, electorate_{&electorate}, size_{run.scenario.group.size()} {}

bool is_preferred(const core::Config& group, Member a, Member b) {
  const bool b_stands_by = group.members[b].standby;
  return group.members[a].standby == b_stands_by ? group.outranks(a, b) : b_stands_by;
}

void Connectivity::on(const core::Record& record) {
  switch (record.kind) {
    case Kind::start:
    case Kind::restart:
      clear_refusals(record.node);
      break;
    case Kind::fault:
    case Kind::heal:
      if (record.more != nullptr) set_faulted(record.more->closed, record.at);
      break;
    case Kind::refused:
      refuse(record.node, record.peer);
      break;
    case Kind::crash:
    case Kind::pause:
    case Kind::resume:
    case Kind::leave:
      break;
    default:
      return;
  }
  compute_components();
}

void Connectivity::set_faulted(std::vector<Link> links, core::Instant at) {
  std::erase_if(links, [&](Link link) { return link.from >= size_ || link.to >= size_; });
  if (!std::ranges::is_sorted(links)) std::ranges::sort(links);
  std::vector<core::Instant> since;
  since.reserve(links.size());
  for (const Link link : links) since.push_back(std::min(closed_since(link), at));
  faulted_ = std::move(links);
  faulted_since_ = std::move(since);
  update_closed();
}

core::Instant Connectivity::closed_since(Link link) const {
  const auto found = std::ranges::lower_bound(faulted_, link);
  if (found == faulted_.end() || *found != link) return core::Instant::never();
  return faulted_since_[static_cast<std::size_t>(found - faulted_.begin())];
}

void Connectivity::refuse(Member a, Member b) {
  if (a >= size_ || b >= size_) return;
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
  for (std::size_t node = 0; node < size_; ++node) {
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
  for (std::size_t node = 0; node < size_; ++node) {
    if (live(static_cast<Member>(node)) && !placed.has(node)) add_component(static_cast<Member>(node), reached, placed);
  }
}

// The nodes that each live node reaches directly, itself included. Empty if all reach all, the usual case.
std::vector<BitSet> Connectivity::reachable() {
  const bool matters =
      std::any_of(closed_.begin(), closed_.end(), [&](Link link) { return live(link.from) && live(link.to); });
  if (!matters) return {};
  std::vector<BitSet> table(size_, live_nodes());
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
    if (component.highest == core::kNobody || is_preferred(run_->scenario.group, member, component.highest))
      component.highest = member;
  }
  components_.push_back(std::move(component));
}

}  // namespace sim
