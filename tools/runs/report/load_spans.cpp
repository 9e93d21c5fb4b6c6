#include "tools/runs/report/load_spans.hpp"

#include <algorithm>

#include "sim/judge/verdict/names.hpp"

namespace tools {

std::vector<sim::Span> load_spans(const sim::Scenario& scenario) {
  std::vector<sim::Span> loads, spans;
  const auto add = [&](const auto& load) {
    if (load.start < load.stop) loads.push_back({core::Instant{} + load.start, core::Instant{} + load.stop});
  };
  for (const sim::SubmitLoad& load : scenario.workload) add(load);
  if (scenario.dispatch) add(*scenario.dispatch);
  if (has_clients(scenario) && scenario.events.empty()) add(*scenario.test);
  std::ranges::sort(loads, {}, &sim::Span::from);
  for (const sim::Span& load : loads) {
    if (spans.empty() || spans.back().to < load.from) spans.push_back(load);
    spans.back().to = std::max(spans.back().to, load.to);
  }
  return spans;
}

std::vector<StoryLine> load_end_lines(const sim::Scenario& scenario, core::Instant end) {
  const std::vector<sim::Span> spans = load_spans(scenario);
  std::vector<StoryLine> lines;
  for (std::size_t i = 0; i < spans.size() && spans[i].to < end; ++i) {
    const bool pauses = i + 1 < spans.size();
    lines.push_back({spans[i].to, scenario.test ? core::Kind::request : core::Kind::submit, core::kNobody,
                     pauses ? "the load pauses until " + sim::in_seconds(spans[i + 1].from) : "the load ends", pauses});
  }
  return lines;
}

}  // namespace tools
