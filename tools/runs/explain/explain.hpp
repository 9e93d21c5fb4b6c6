// Explains violations: the invariant, the records that contradict each other, and what led to them.
#pragma once

#include <string>
#include <vector>

#include "sim/run/world/replay.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/explain/causal_graph.hpp"

namespace tools {

struct ExplanationStep {
  core::Instant at;
  std::string text;
  bool evidence = false;           // contradicts the evidence in another thread
  RecordIndex record = kNoRecord;  // the first one if there are several; kNoRecord: the text stands for omitted steps
  // How it points to `debug`, which can stop at its record.
  enum class Link : std::uint8_t { none, number, command } link = Link::none;
};

// What led to one record of the evidence, oldest step first.
struct ExplanationThread {
  std::string title;
  std::vector<ExplanationStep> steps;
};

struct Explanation {
  std::string invariant;  // or `expect NAME`, or `check`, as in sim::Failure
  core::Instant at;
  std::string rule;                        // what must always hold
  std::string breach;                      // what happened instead
  std::vector<ExplanationThread> threads;  // causes that several threads share are in the first one
  bool declared = false;                   // the scenario expects or tolerates the violation, so it is no failure
  // Of programs and servers: the record that completed it, or else why there is none.
  std::optional<ExplanationStep> completion{};
};

// One explanation for each invariant that is violated, about its first violation; in the order of time.
std::vector<Explanation> explain(const CausalGraph& graph, const sim::Scenario& scenario);

// The same for a run that has ended. If it failed only expectations, these are explained too. Violations that
// came after the last record of the graph have no threads.
std::vector<Explanation> explain(const CausalGraph& graph, const sim::Scenario& scenario, const sim::Outcome& outcome);

// Of the second violation of each invariant, then of the third, and so on; fewer in a large graph.
std::vector<Explanation> explain_further(const CausalGraph& graph, const sim::Scenario& scenario);

// Replays the scenario and explains its violations. If a check of the program fails, there is one more explanation,
// without threads.
std::vector<Explanation> explain(const sim::Scenario& scenario, std::uint64_t seed);

// When the first time without a leader exceeded `expect.leader_within`; else the end of the run.
core::Instant leader_overdue_at(const sim::Scenario& scenario, const sim::Outcome& outcome);

// As lines without colour of at most `width` columns, for a terminal or for a comment in a scenario file.
// `debug`: the command for this run; "": the steps do not point to it.
std::vector<std::string> lines_of(const Explanation& explanation, std::size_t width, const std::string& debug = "");

}  // namespace tools
