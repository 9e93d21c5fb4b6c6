// What a page says about a run beside its trace. tools/web/src/report/account.ts has the same as types.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/text/json.hpp"
#include "tools/runs/explain/causal_graph.hpp"
#include "tools/runs/jobs/campaign.hpp"
#include "tools/runs/page/detector_history.hpp"
#include "tools/runs/report/story_lines.hpp"
#include "tools/runs/report/waiting_clients.hpp"

namespace tools {

class Account {
 public:
  // REQUIRES: the job outlives it.
  explicit Account(const Job& job);

  // The records of the run go to these sinks, too. `explained`: false saves memory, where nothing is violated.
  void listen(std::vector<core::RecordSink*>& sinks, bool explained = true);
  // For a caller that has listened without `explained`, and gives the first records itself.
  void on_explained(const core::Record& record) { graph_.on(record); }
  // The page lacks the messages from now on, so it has no use for what follows from them.
  void stop_at_gap();
  // `result`: null if only the records are known. `program`: as it was called.
  Json end(const Result* result, const std::string& program);
  // For a caller of end() that has no result, but has measured failovers and waits from the records.
  void on_measured(Result measured) { measured_ = std::move(measured); }

 private:
  const Job& job_;
  StoryLines story_;
  std::optional<DetectorHistory> detectors_;  // empty: the nodes are programs
  CausalGraph graph_;
  Result measured_;
};

}  // namespace tools
