#include "tools/live/replay/fit_message_fates.hpp"

#include <array>
#include <optional>
#include <utility>

#include "core/base/check.hpp"
#include "sim/run/world/replay.hpp"
#include "tools/base/interrupt.hpp"

namespace tools {
namespace {

constexpr int kRuns = 8;

using Similarity = std::pair<bool, std::size_t>;  // has the same leaders; number of equal deliveries

// Nothing if a node fails an internal check, which ends the run.
std::optional<Similarity> try_out(const sim::Scenario& scenario, const RunSummary& live, sim::DecisionLog& script) {
  RunSummarySink summary(scenario.group.size());
  InterruptSink interrupt;
  const std::array<core::RecordSink*, 2> sinks{&summary, &interrupt};
  try {
    sim::replay(scenario, scenario.seed, sinks, &script);
  } catch (const core::CheckFailed&) {
    return std::nullopt;
  }
  return Similarity{summary.summary().leaders == live.leaders, same_deliveries(live, summary.summary())};
}

}  // namespace

void fit_message_fates(sim::Scenario& scenario, const MessageDeliveries& messages, const RunSummary& live) {
  scenario.messages = fates_in_turn(messages);
  std::vector<sim::MessageFate> best = scenario.messages;
  Similarity most{false, 0};
  for (int i = 0; i < kRuns && most != Similarity{true, deliveries(live)}; ++i) {
    sim::DecisionLog script;
    const std::optional<Similarity> similarity = try_out(scenario, live, script);
    if (!similarity) break;
    if (*similarity > most) best = scenario.messages, most = *similarity;
    scenario.messages = fates_by_time(messages, script);
  }
  scenario.messages = std::move(best);
}

}  // namespace tools
