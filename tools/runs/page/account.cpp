#include "tools/runs/page/account.hpp"

#include "core/json/json.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/runs/explain/explain_report.hpp"
#include "tools/runs/figures/client_waits.hpp"
#include "tools/runs/report/rule_accounts.hpp"
#include "tools/runs/report/story.hpp"
#include "tools/runs/report/story_folds.hpp"
#include "tools/runs/report/waiting_text.hpp"
#include "tools/runs/trace/record_kinds.hpp"

namespace tools {
namespace {

Json waiting_json(const Waiting& waiting, const sim::Names& names) {
  Json moves = Json::array();
  for (const auto& [next, own] : waiting.moves) moves.push_back({{"at", own.first.ns}, {"to", names.of(next)}});
  return {{"node", names.of(waiting.node)},      {"from", waiting.from.ns},       {"to", waiting.to.ns},
          {"clients", waiting.clients.size()},   {"longest", waiting.longest.ns}, {"moves", std::move(moves)},
          {"text", waiting_text(waiting, names)}};
}

Json end_json(const sim::Span& span) {
  return span.to == core::Instant::never() ? Json() : Json(span.to.ns);
}

// What `diff` leaves aside.
Json comparison_rules() {
  Json derived = Json::array(), for_display = Json::array();
  for (const core::KindInfo& kind : core::kKindInfos)
    if ((kind.flags & core::KindInfo::kDerived) != 0) derived.push_back(std::string{kind.name});
  for (const std::string_view field : kFieldsForDisplay) for_display.push_back(std::string{field});
  return {{"derived", std::move(derived)}, {"for_display", std::move(for_display)}};
}

}  // namespace

Account::Account(const Job& job) : job_{job}, story_{*job.scenario} {
  if (sim::node_traits(*job.scenario).have_roles) detectors_.emplace(story_.facts());
}

void Account::stop_at_gap() {
  if (detectors_) detectors_->stop();
}

void Account::listen(std::vector<core::RecordSink*>& sinks, bool explained) {
  sinks.push_back(&story_);
  if (detectors_) sinks.push_back(&*detectors_);
  if (explained) sinks.push_back(&graph_);
}

Json Account::end(const Result* result, const std::string& program) {
  const sim::Outcome* const outcome = result != nullptr ? &result->outcome : nullptr;
  const sim::Scenario& scenario = *job_.scenario;
  auto explanations = outcome != nullptr ? explain(graph_, scenario, *outcome) : explain(graph_, scenario);
  for (Explanation& further : explain_further(graph_, scenario)) explanations.push_back(std::move(further));
  Json account = explanations_json(explanations, job_, program);
  account["name"] = scenario.name;
  account["comparison"] = comparison_rules();
  if (detectors_) account["detectors"] = detectors_->json();
  const Result& measured = result != nullptr ? *result : measured_;
  const std::vector<StoryLine> lines = story_.in_hindsight(measured);
  const std::vector<Fold> folds = folds_of(lines);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const StoryLine& line = lines[i];
    const Json node = line.node == core::kNobody ? Json() : Json(scenario.group.members[line.node].name);
    account["story"].push_back({{"at", line.at.ns}, {"kind", name_of(line.kind)}, {"node", node}, {"text", line.text}});
    if (folds[i] != Fold::shown) account["story"].back()["folded"] = true;
  }
  for (const sim::FaultSpan& fault : story_.facts().faults.all())
    account["faults"].push_back({{"from", fault.from.ns}, {"to", end_json(fault)}});
  for (const sim::Hang& hang : story_.facts().nodes.hangs())
    account["hangs"].push_back(
        {{"node", scenario.group.members[hang.node].name}, {"from", hang.from.ns}, {"to", end_json(hang)}});
  const sim::Names names{scenario.group};
  for (const Waiting& waiting : story_.waits()) account["waits"].push_back(waiting_json(waiting, names));
  if (measured.waits)
    for (const Stall& stall : measured.waits->stalls)
      account["stalls"].push_back({{"from", stall.from.ns}, {"to", stall.to.ns}});
  if (outcome == nullptr) return account;
  account["unlisted_violations"] = outcome->judgement.violation_count - outcome->judgement.violations.size();
  account["notes"] = texts_of(outcome->judgement.notes);
  account["rules"] = accounts_json(outcome->judgement.rules);
  for (const Figure& figure : figures_of(*result))
    account["figures"].push_back({{"name", figure.name}, {"text", figure.text}, {"detail", figure.is_detail}});
  return account;
}

}  // namespace tools
