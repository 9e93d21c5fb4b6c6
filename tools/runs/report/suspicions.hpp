// Who suspects whom, and lines of a story about that. Nodes that suspect the same peers at about the same time share
// one.
#pragma once

#include <optional>
#include <vector>

#include "sim/judge/facts/run_facts.hpp"
#include "sim/judge/verdict/bit_set.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/report/story_line.hpp"

namespace tools {

class Suspicions {
 public:
  // REQUIRES: the facts outlive it, and know each record first.
  explicit Suspicions(const sim::RunFacts& run) : run_{run}, scenario_{run.scenario}, nodes_(scenario_.group.size()) {}

  void on(const core::Record& record);
  // The lines since the last call. Later records join none of them.
  std::vector<StoryLine> take_lines();
  [[nodiscard]] bool suspects(core::Member node, core::Member peer) const { return nodes_[node].suspects.has(peer); }

 private:
  enum class Change : std::uint8_t { silence, broken_connection, trust };
  struct Node {
    bool present = false;  // it has started, and has not left
    bool powered = true;
    sim::BitSet suspects;
    sim::BitSet silent_to;  // those that suspect its present process
    sim::BitSet reset;      // those that have not yet noticed its crash
  };
  struct Pending {
    Change change;
    core::Record record;
  };

  void on_node(const core::Record& record);
  void on_suspect(const core::Record& record);
  void add(Change change, const core::Record& record);
  // The file's `timing` has decided the suspicions.
  [[nodiscard]] bool has_timing() const { return scenario_.steps.empty() && !scenario_.test; }
  void flush();
  [[nodiscard]] StoryLine line_of(Change change, const std::vector<core::Record>& records) const;

  const sim::RunFacts& run_;
  const sim::Scenario& scenario_;
  std::vector<Node> nodes_;
  std::vector<Pending> pending_;
  sim::BitSet leaders_;  // among the peers in these
  std::vector<StoryLine> lines_;
  std::optional<core::Instant> first_mistake_;  // when a node that runs was first suspected
};

}  // namespace tools
