// The steps of an explanation as text: sentences that also say what follows from earlier records.
#pragma once

#include <string>
#include <vector>

#include "core/json/json.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/explain/causal_graph.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace tools {

constexpr std::size_t kMostQuoted = 120;  // characters of JSON

class StepText {
 public:
  // REQUIRES: all arguments outlive it.
  StepText(const CausalGraph& graph, const sim::Scenario& scenario)
      : graph_{graph}, scenario_{scenario}, record_text_{scenario} {}

  [[nodiscard]] std::string of(RecordIndex record) const;  // "n4 leads epoch 2, promised by n1, n2 and n3"
  // One sentence for the same record of several nodes: "n1 and n2 crash". REQUIRES: same_event() for each pair.
  [[nodiscard]] std::string of(const std::vector<RecordIndex>& records) const;
  // By the name that the scenario gives it, if it has one.
  [[nodiscard]] std::string name(core::EventId event) const;
  // True if two nodes start, crash ... at the same instant.
  [[nodiscard]] bool same_event(RecordIndex a, RecordIndex b) const;

 private:
  void add_to_role(RecordWords& fields, RecordIndex role) const;
  [[nodiscard]] std::string limit_behind(const core::Record& suspicion) const;
  [[nodiscard]] core::Record with_forgot(RecordIndex record) const;
  [[nodiscard]] core::Epoch led_before(RecordIndex role) const;

  const CausalGraph& graph_;
  const sim::Scenario& scenario_;
  RecordText record_text_;
};

}  // namespace tools
