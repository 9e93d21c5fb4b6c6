#include "tools/runs/report/verdict_json.hpp"

#include "sim/base/text/json.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/runs/figures/figure_table.hpp"
#include "tools/runs/report/judged_time.hpp"
#include "tools/runs/report/program_stats.hpp"
#include "tools/runs/report/rule_accounts.hpp"
#include "tools/runs/report/waits_text.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"

namespace tools {
namespace {

using core::Kind;

double seconds(core::Duration span) {
  return static_cast<double>(span.ns) / 1e9;
}
double seconds(core::Instant at) {
  return static_cast<double>(at.ns) / 1e9;
}

Json milliseconds(const std::optional<core::Duration>& span) {
  return span ? Json(static_cast<double>(span->ns) / 1e6) : Json(nullptr);
}

Json violations(const sim::Judgement& judgement) {
  Json list = Json::array();
  for (const sim::Violation& violation : judgement.violations)
    list.push_back({{"invariant", violation.invariant}, {"at", violation.at.ns}, {"detail", violation.detail}});
  return list;
}

Json detector(const sim::DetectorReport& report) {
  return {{"detections", report.detections},
          {"delay_ms",
           {{"p50", milliseconds(report.p50)}, {"p99", milliseconds(report.p99)}, {"max", milliseconds(report.max)}}},
          {"false_suspicions", report.false_suspicions},
          {"flaps", report.flaps}};
}

// Counts are whole numbers.
Json figures_json(const Result& result) {
  Json figures = Json::object();
  for (const FigureKind& kind : figure_kinds()) figures[kind.name] = nullptr;
  for (const auto& [name, value] : figure_values(result))
    figures[name] = figure_kind(name).is_whole() ? Json(static_cast<std::uint64_t>(value)) : Json(value);
  return figures;
}

Json bytes_json(const Result& result) {
  Json bytes = Json::object();
  const std::vector<std::uint64_t>& sent = result.outcome.sent.bytes;
  for (std::size_t node = 0; node < sent.size(); ++node)
    if (sent[node] > 0) bytes[result.job.scenario->group.members[node].name] = sent[node];
  return bytes;
}

}  // namespace

Json verdict_json(const Result& result) {
  const sim::Scenario& scenario = *result.job.scenario;
  const sim::Outcome& outcome = result.outcome;
  const sim::Judgement& judgement = outcome.judgement;
  Json leader;
  if (judgement.leader != core::kNobody) leader = scenario.group.members.at(judgement.leader).name;
  Json json{{"scenario", scenario.name},
            {"file", scenario.file},
            {"seed", result.job.seed},
            {"mode", name_of(result.job.mode)},
            {"verdict", judgement.passed ? "pass" : "fail"},
            {"digest", outcome.digest.hex()},
            {"virtual_s", seconds(outcome.end)},
            {"wall_s", result.wall_s},
            {"events", outcome.events},
            {"messages", outcome.sent.messages()},
            {"delivered", outcome.count(Kind::deliver)},
            {"leader", leader},
            {"epoch", judgement.epoch},
            {"longest_leaderless_s", seconds(judgement.longest_leaderless)},
            {"violations", violations(judgement)},
            {"expectations", expectations_json(judgement)},
            {"rules", accounts_json(judgement.rules)},
            {"detector", detector(judgement.detector)},
            {"judged", judged_json(judgement.judged)},
            {"notes", texts_of(judgement.notes)},
            {"figures", figures_json(result)},
            {"bytes_by_node", bytes_json(result)}};
  if (result.waits) json["clients"] = waits_json(result);
  if (!scenario.overrides.empty()) json["set"] = scenario.overrides;
  if (result.repeatable) json["repeatable"] = *result.repeatable;
  if (scenario.test && result.job.mode == Mode::live) json["digest"] = json["virtual_s"] = nullptr;
  if (node_traits(scenario).serve_requests) {
    json["stats"] = program_stats_json(outcome);
    json["warnings"] = outcome.programs.warnings;
  }
  return json;
}

void VerdictDocument::add(const Result& result) {
  out_ << (passed_ + failed_ == 0 ? "{\"results\": [\n" : ",\n");
  out_ << inert_json(verdict_json(result).dump_lossy());
  ++(result.outcome.judgement.passed ? passed_ : failed_);
}

void VerdictDocument::end(bool complete) {
  if (passed_ + failed_ == 0) out_ << "{\"results\": [";
  out_ << "\n], \"passed\": " << passed_ << ", \"failed\": " << failed_;
  out_ << (complete ? "}\n" : ", \"interrupted\": true}\n");
}

}  // namespace tools
