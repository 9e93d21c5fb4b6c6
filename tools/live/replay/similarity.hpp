// How similar a simulated run is to the live one.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "core/trace/record.hpp"
#include "tools/live/replay/recorded_run.hpp"

namespace tools {

// The part of a run that is compared.
struct RunSummary {
  std::vector<std::vector<core::EventId>> delivered;          // by member, in order, of all its processes
  std::vector<std::pair<core::Member, core::Epoch>> leaders;  // in order
  std::size_t received = 0;                                   // messages
};

RunSummary summary_of(const std::vector<RecordedRun>& runs);

// Gets the summary of a simulated run from its records.
class RunSummarySink final : public core::RecordSink {
 public:
  explicit RunSummarySink(std::size_t members) { summary_.delivered.resize(members); }
  void on(const core::Record& record) override;
  [[nodiscard]] const RunSummary& summary() const { return summary_; }

 private:
  RunSummary summary_;
};

// The number of deliveries that both runs have at the same node in the same order.
std::size_t same_deliveries(const RunSummary& a, const RunSummary& b);
std::size_t deliveries(const RunSummary& summary);

}  // namespace tools
