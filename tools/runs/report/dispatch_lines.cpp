#include "tools/runs/report/dispatch_lines.hpp"

#include <utility>

#include "core/apps/city/lights.hpp"
#include "sim/judge/verdict/names.hpp"
#include "tools/base/inert_text.hpp"

namespace tools {
namespace {

using core::DispatchStep;

StoryLine line_of(const core::Record& record, const std::string& text, bool is_key) {
  return {record.at,   record.kind,
          record.node, inert_text(text, Keep::nothing),
          !is_key,     is_key ? Stays::always : Stays::no};
}

// Empty: the step is not worth a line.
std::string step_text(const core::DispatchFact& fact) {
  const std::string crash = "crash " + fact.crash;
  switch (fact.step) {
    case DispatchStep::reported:
      return crash + " is reported, the first of the run";
    case DispatchStep::ambulance_allocated:
      return crash + " gets " + fact.ambulance;
    case DispatchStep::dispatched:
      return fact.ambulance + " is sent to " + crash + ", with a bed in " + fact.hospital;
    case DispatchStep::at_hospital:
      return fact.ambulance + " brings the patient of " + crash + " to " + fact.hospital;
    default:
      return "";
  }
}

}  // namespace

std::optional<StoryLine> DispatchLines::on(const core::Record& record) {
  if (record.kind == core::Kind::dispatch)
    return is_news_ ? on_step(record, core::fact_in<core::DispatchFact>(*record.more)) : std::nullopt;
  is_news_ = record.seq > delivered_;
  if (is_news_) delivered_ = record.seq;
  const bool is_corridor = record.event != nullptr && record.event->type == core::LightsCorridor::kType;
  if (!is_corridor || first_crash_.empty() || std::exchange(told_corridor_, true)) return std::nullopt;
  return line_of(record, "the first corridor begins: the lights on the way of an ambulance turn green for it", true);
}

std::optional<StoryLine> DispatchLines::on_step(const core::Record& record, const core::DispatchFact& fact) {
  if (first_crash_.empty()) first_crash_ = fact.crash;
  if (fact.step == DispatchStep::released) return begin_wait(record, fact, Wait::after_release);
  if (fact.step == DispatchStep::queued) return begin_wait(record, fact, Wait::for_ambulance);
  std::optional<StoryLine> line = end_wait(record, fact);
  if (fact.step == DispatchStep::ambulance_allocated && fact.beds_free <= 0)
    if (std::optional<StoryLine> next = begin_wait(record, fact, Wait::for_bed)) return next;
  if (line || fact.crash != first_crash_) return line;
  const std::string text = step_text(fact);
  return text.empty() ? std::nullopt : std::optional{line_of(record, text, true)};
}

std::optional<StoryLine> DispatchLines::begin_wait(const core::Record& record, const core::DispatchFact& fact,
                                                   Wait why) {
  constexpr std::size_t kKeyReleases = 4;
  const bool is_key = ++waits_[why] <= (why == Wait::after_release ? kKeyReleases : 1);
  if (!is_key && why != Wait::after_release) return std::nullopt;
  waiting_.insert_or_assign(fact.crash, Waiting{why, record.at, is_key});
  const std::string crash = "crash " + fact.crash;
  if (why == Wait::for_ambulance) return line_of(record, crash + " waits: no ambulance is free", is_key);
  if (why == Wait::for_bed) return line_of(record, step_text(fact) + ", but no bed is free", is_key);
  const std::string units = fact.ambulance + (fact.hospital.empty() ? "" : " and " + fact.hospital);
  const char* const reason = fact.hospital.empty() ? ", which is gone" : ", since one of them is gone";
  return line_of(record, crash + " is released from " + units + reason, is_key);
}

std::optional<StoryLine> DispatchLines::end_wait(const core::Record& record, const core::DispatchFact& fact) {
  const auto found = waiting_.find(fact.crash);
  if (found == waiting_.end()) return std::nullopt;
  const Waiting wait = waiting_.extract(found).mapped();
  const std::string what = wait.why == Wait::for_bed ? "a bed in " + fact.hospital : fact.ambulance;
  return line_of(record, "crash " + fact.crash + " gets " + what + " after " + sim::in_seconds(record.at - wait.since),
                 wait.is_key);
}

std::vector<StoryLine> away_lines(const sim::Scenario& scenario, core::Instant end) {
  std::vector<StoryLine> lines;
  if (!scenario.dispatch) return lines;
  const auto add = [&](core::Duration after, std::string text) {
    const core::Instant at = core::Instant{} + after;
    if (at < end) lines.push_back({at, core::Kind::dispatch, core::kNobody, std::move(text), false, Stays::always});
  };
  for (const sim::DispatchLoad::Away& away : scenario.dispatch->away) {
    add(away.at, away.who + " is switched off");
    if (away.lasts < end - core::Instant{}) add(away.at + away.lasts, away.who + " is switched on again");
  }
  return lines;
}

}  // namespace tools
