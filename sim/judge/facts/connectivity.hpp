// Which nodes are live and which can talk to each other, according to the records. If a node refuses another one
// because their settings differ, the two do not talk until one of them restarts. So a node with different settings is a
// component by itself, and the others go on without it.
#pragma once

#include <set>
#include <vector>

#include "core/group/config.hpp"
#include "core/trace/record.hpp"
#include "sim/judge/facts/electorate.hpp"
#include "sim/judge/facts/run_facts.hpp"
#include "sim/judge/verdict/bit_set.hpp"

namespace sim {

// A connected component: live nodes that reach each other over open two-way links, directly or through other members.
struct Component {
  BitSet members;
  core::Member highest = core::kNobody;  // of the members that may lead: see is_preferred()
  bool majority = false;                 // one of its voters forms a quorum with the voters that it reaches directly
};

// `a` should lead rather than `b`: by rank, but a standby comes after all others.
bool is_preferred(const core::Config& group, core::Member a, core::Member b);

// REQUIRES: everything given outlives it, and processes each record first.
class Connectivity {
 public:
  Connectivity(const RunFacts& run, const Electorate& electorate);

  // Uses records that change nodes or links, and refusals. Nodes and links outside the group are ignored.
  void on(const core::Record& record);
  // To be called when the electorate has changed without such a record.
  void compute_components();

  [[nodiscard]] bool live(core::Member node) const { return run_->nodes.live(node); }
  [[nodiscard]] BitSet live_nodes() const;
  // Neither a fault nor a refusal closes the link.
  [[nodiscard]] bool open(core::Link link) const;
  // Since when faults have closed the link; never() if they do not.
  [[nodiscard]] core::Instant closed_since(core::Link link) const;
  [[nodiscard]] bool all_open() const { return closed_.empty(); }

  [[nodiscard]] const std::vector<Component>& components() const { return components_; }
  [[nodiscard]] bool any_majority() const;
  // The node is live and forms a quorum with the live voters to which it has open two-way links.
  [[nodiscard]] bool reaches_quorum(core::Member node) const { return live(node) && reach_quorum_.has(node); }
  // No link fault is in force, and within each component every node reaches every other one directly.
  [[nodiscard]] bool clean() const { return !any_link_fault() && clean_; }
  [[nodiscard]] bool all_direct() const { return clean_; }  // the second of these
  [[nodiscard]] bool any_link_fault() const {
    return run_->faults.any_in_force(effect::kDegradeLinks) || run_->conditions.any_troubled();
  }

 private:
  void refuse(core::Member a, core::Member b);
  void clear_refusals(core::Member node);
  void set_faulted(std::vector<core::Link> links, core::Instant at);
  void update_closed();
  std::vector<BitSet> reachable();
  void add_component(core::Member first, const std::vector<BitSet>& reach, BitSet& placed);

  const RunFacts* run_;
  const Electorate* electorate_;
  std::size_t size_;
  std::vector<core::Link> faulted_;           // closed by faults, ascending
  std::vector<core::Instant> faulted_since_;  // of each of these
  std::set<core::Link> refused_;              // closed by refusals, in both directions
  std::vector<core::Link> closed_;            // all of these, ascending
  std::vector<Component> components_;
  BitSet reach_quorum_;  // nodes that reach a quorum; some may have stopped since
  bool clean_ = true;  // no link is open in one direction only, and every component is a clique
};

}  // namespace sim
