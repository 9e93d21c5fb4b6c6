#include "sim/judge/expectations/met_faults.hpp"

#include <algorithm>

#include "sim/judge/facts/outages.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/load_end.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/units.hpp"

namespace sim {

bool MetFaults::is_of_load(core::EventId request, core::Instant at) const {
  return !sets_up(request) && !(scenario_.test && at >= core::Instant{} + scenario_.test->stop);
}

void MetFaults::on_request(const core::Record& record) {
  if (!is_of_load(record.id, record.at)) return;
  asked_ = true;
  late_ = false;
  met_ = met_ || stopped_ || !run_.faults.in_force().empty();
}

void MetFaults::on_fault() {
  const FaultSpan& span = run_.faults.all().back();
  if (!span.is_in_force() || span.fault == nullptr) return;
  const bool is_awaited = std::ranges::any_of(
      run_.requests.all(), [&](const auto& open) { return is_of_load(open.first, open.second.since); });
  last_strike_ = span.from;
  stopped_ = stopped_ || (asked_ && span.type->has(effect::kStop));
  (is_awaited ? met_ : late_) = true;
}

Duration MetFaults::end_of_load() const {
  Duration end = scenario_.test ? scenario_.test->stop : Duration{};
  for (const SubmitLoad& load : scenario_.workload) end = std::max(end, load.stop);
  return scenario_.dispatch ? std::max(end, scenario_.dispatch->stop) : end;
}

bool MetFaults::struck_after_load() const {
  return end_of_load() < scenario_.duration && last_strike_ >= core::Instant{} + end_of_load();
}

// What would let the load meet the last fault.
std::string MetFaults::advice() const {
  const Duration strike = *last_strike_ - core::Instant{};
  Duration start = scenario_.test ? scenario_.test->start : Duration::forever();
  for (const SubmitLoad& load : scenario_.workload) start = std::min(start, load.start);
  if (strike < start) return "the load begins at " + show(start) + ", and needs `start: 0s`";
  if (strike < end_of_load()) return "the load needs a higher rate, or the fault a longer `for`";
  const Duration stop = Duration::s((run_.faults.last_end() + kLoadAfterFaults).ns / Duration::s(1).ns);
  const Duration duration = scenario_.test ? stop + scenario_.expect.settle : stop;
  return "the load ends at " + show(end_of_load()) + ", and needs `stop: " + show(stop) + "`" +
         (duration > scenario_.duration ? " and `duration: " + show(duration) + "`" : "");
}

// Single events and requests are placed by the scenario's author, and so are not questioned.
void MetFaults::add_notes(Notes& notes) const {
  if (!scenario_.events.empty() || (!has_clients(scenario_) && scenario_.workload.empty())) return;
  if (!asked_)
    notes.push_back(untested("no request was made"));
  else if (last_strike_ && !met_)
    notes.push_back(untested("no request met a fault; " + advice()));
  else if (late_ && (node_traits(scenario_).serve_requests || struck_after_load()))
    notes.push_back(untested(std::string{kFaultAfterLoad} + "; " + advice()));
}

}  // namespace sim
