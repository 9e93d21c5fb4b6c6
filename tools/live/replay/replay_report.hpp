// The results of `replay`, as text and as JSON.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/json/json.hpp"
#include "tools/base/style.hpp"
#include "tools/runs/jobs/campaign.hpp"
#include "tools/live/replay/rebuild_scenario.hpp"
#include "tools/live/replay/recorded_run.hpp"
#include "tools/live/replay/similarity.hpp"

namespace tools {

// The run of the whole group in the simulator.
struct GroupReplay {
  RebuiltScenario rebuilt;
  std::string out;               // the file with the scenario; "": none was written
  std::optional<Result> result;  // none: no scenario could be made
  RunSummary live, again;

  GroupReplay() = default;
  GroupReplay(const GroupReplay&) = delete;  // `result` names the scenario in `rebuilt`, so it stays where it is
  GroupReplay& operator=(const GroupReplay&) = delete;
};

std::string run_text(const RecordedRun& run, const Style& style);
std::string group_text(const GroupReplay& group, const Style& style, const std::string& program);

Json run_json(const RecordedRun& run);
Json group_json(const GroupReplay& group);

}  // namespace tools
