#include "sim/judge/expectations/met_faults.hpp"

#include <algorithm>

#include "sim/judge/facts/outages.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/load_end.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/units.hpp"

namespace sim {

void MetFaults::on(const core::Record& record) {
  if (record.kind == core::Kind::fault) return on_fault(record);
  const bool setup = sets_up(record);
  if (setup || (scenario_->test && record.at >= core::Instant{} + scenario_->test->stop)) {
    if (!setup && record.kind == core::Kind::answer) open_ = std::max<std::int64_t>(open_ - 1, 0);
    return;
  }
  if (record.kind == core::Kind::answer) --open_;
  if (record.kind == core::Kind::request) ++open_;
  if (record.kind != core::Kind::request && record.kind != core::Kind::submit) return;
  asked_ = true, late_ = false;
  met_ = met_ || record.at < faulty_until_;
}

void MetFaults::on_fault(const core::Record& record) {
  if (record.number >= scenario_->faults.size()) return;
  const Fault& fault = scenario_->faults[record.number];
  if (has_effect(fault.action, effect::kHeal)) faulty_until_ = record.at;
  if (!can_end(fault.action)) return;
  struck_ = true, late_ = late_ || open_ == 0;
  last_strike_ = record.at;
  last_end_ = std::max(last_end_, record.at + fault.lasts.value_or(Duration{}));
  // What a crash takes from a node is missing for all later requests.
  const bool lasting = !fault.lasts || (asked_ && has_effect(fault.action, effect::kStop));
  faulty_until_ = std::max(faulty_until_, lasting ? core::Instant::never() : record.at + *fault.lasts);
  met_ = met_ || open_ > 0;
}

Duration MetFaults::end_of_load() const {
  Duration end = scenario_->test ? scenario_->test->stop : Duration{};
  for (const SubmitLoad& load : scenario_->workload) end = std::max(end, load.stop);
  return scenario_->dispatch ? std::max(end, scenario_->dispatch->stop) : end;
}

bool MetFaults::struck_after_load() const {
  return end_of_load() < scenario_->duration && last_strike_ >= core::Instant{} + end_of_load();
}

// What would let the load meet the last fault.
std::string MetFaults::advice() const {
  const Duration strike = last_strike_ - core::Instant{};
  Duration start = scenario_->test ? scenario_->test->start : Duration::forever();
  for (const SubmitLoad& load : scenario_->workload) start = std::min(start, load.start);
  if (strike < start) return "the load begins at " + show(start) + ", and needs `start: 0s`";
  if (strike < end_of_load()) return "the load needs a higher rate, or the fault a longer `for`";
  const Duration stop = Duration::s((last_end_ + kLoadAfterFaults).ns / Duration::s(1).ns);
  const Duration duration = scenario_->test ? stop + scenario_->expect.settle : stop;
  return "the load ends at " + show(end_of_load()) + ", and needs `stop: " + show(stop) + "`" +
         (duration > scenario_->duration ? " and `duration: " + show(duration) + "`" : "");
}

// Single events and requests are placed by the scenario's author, and so are not questioned.
void MetFaults::add_notes(std::vector<std::string>& notes) const {
  if (!scenario_->events.empty() || (!has_clients(*scenario_) && scenario_->workload.empty())) return;
  if (!asked_)
    notes.push_back(untested("no request was made"));
  else if (struck_ && !met_)
    notes.push_back(untested("no request met a fault; " + advice()));
  else if (late_ && (node_traits(*scenario_).serve_requests || struck_after_load()))
    notes.push_back(untested(std::string{kFaultAfterLoad} + "; " + advice()));
}

}  // namespace sim
