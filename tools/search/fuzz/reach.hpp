// Which kinds of fault and which situations the runs of a search in programs have reached, by their records.
#pragma once

#include "sim/judge/facts/run_facts.hpp"
#include "tools/search/fuzz/fuzz_run.hpp"

namespace tools {

class Reach final : public core::RecordSink {
 public:
  explicit Reach(const sim::Scenario& scenario);  // REQUIRES: it outlives this

  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }
  [[nodiscard]] const Counts& reached() const { return reached_; }  // 1 for each

 private:
  void on_fault(const core::Record& record);
  void note_absences(const core::Record& record);

  const sim::Scenario& scenario_;
  sim::RunFacts facts_;
  std::vector<std::uint64_t> missed_;               // by node: requests that were served during its present absence
  std::map<core::Member, core::Instant> restarts_;  // the last of each node
  bool has_served_ = false;
  Counts reached_;
};

// All that the search should reach, each with 0.
Counts aims_of(const sim::ProgramSearch& search);
// A sentence on those that are still 0; "": there are none.
std::string not_reached(const Counts& runs);

}  // namespace tools
