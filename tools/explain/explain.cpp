#include "tools/explain/explain.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "core/base/check.hpp"
#include "sim/check/names.hpp"
#include "sim/scenario/invariants.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/text/excerpt.hpp"
#include "tools/explain/branches.hpp"
#include "tools/explain/completion.hpp"
#include "tools/explain/expectation_steps.hpp"
#include "tools/explain/program_branches.hpp"
#include "tools/explain/program_steps.hpp"
#include "tools/explain/rules.hpp"
#include "tools/explain/step_text.hpp"

namespace tools {
namespace {

constexpr std::size_t kFirstSteps = 4, kLastSteps = 5;  // that a long thread keeps

bool declares(const sim::Expect& expect, const std::string& invariant) {
  const auto in = [&](const std::vector<std::string>& names) {
    return std::find(names.begin(), names.end(), invariant) != names.end();
  };
  return in(expect.violations) || in(expect.tolerated);
}

std::vector<ExplanationStep> all_steps(const Branch& branch, const CausalGraph& graph, const StepText& text) {
  std::vector<ExplanationStep> steps;
  for (auto next = branch.records.begin(); next != branch.records.end();) {
    std::vector<RecordIndex> same{*next++};
    while (next != branch.records.end() && text.same_event(same.front(), *next)) same.push_back(*next++);
    const RecordIndex first = same.front();
    steps.push_back({graph.at(first).at, text.of(same), first == branch.evidence, first});
  }
  return steps;
}

// Replaces the middle of a long thread by the number of steps in it.
void shorten(std::vector<ExplanationStep>& steps) {
  if (steps.size() <= kFirstSteps + kLastSteps + 1) return;
  const std::size_t middle = steps.size() - kFirstSteps - kLastSteps;
  const auto from = steps.begin() + static_cast<std::ptrdiff_t>(kFirstSteps);
  from->text = "… " + sim::counted(middle, "step") + " left out";
  from->evidence = false;
  from->record = kNoRecord;
  steps.erase(from + 1, from + static_cast<std::ptrdiff_t>(middle));
}

ExplanationThread thread_for(const Branch& branch, const CausalGraph& graph, const StepText& text, bool whole) {
  ExplanationThread thread{branch.title, all_steps(branch, graph, text)};
  if (!whole) shorten(thread.steps);
  return thread;
}

// The newest before the violation. A call stands beside them if a fault has struck right after it.
Branch losses_before(const CausalGraph& graph, RecordIndex violation) {
  constexpr std::size_t kMost = 40;
  Branch branch{"What happened to the disks", kNoRecord, {}};
  for (RecordIndex index = violation; index-- > 0 && branch.records.size() < kMost;) {
    const core::Record& record = graph.at(index);
    const bool triggers = record.kind == core::Kind::call && graph.at(index + 1).kind == core::Kind::fault;
    if ((triggers || record.kind == core::Kind::loss) && record.at <= happened_at(graph.at(violation)))
      branch.records.insert(index);
  }
  return branch;
}

// For programs and servers. The only `send` records among their steps are those of deciding messages.
void add_completion(Explanation& out, const CausalGraph& graph, RecordIndex violation, const sim::Scenario& scenario) {
  using Link = ExplanationStep::Link;
  const Completion completion = completion_of(graph, violation, scenario);
  const RecordIndex record = completion.record();
  out.completion = {out.at, completion.why_none, false, record, record == kNoRecord ? Link::none : Link::command};
  if (record != kNoRecord)
    out.completion->text = "completed by record " + std::to_string(record) +
                           (record == violation ? "" : ": " + cut(StepText{graph, scenario}.of(record), kMostQuoted));
  for (ExplanationThread& thread : out.threads)
    for (ExplanationStep& step : thread.steps) {
      if (step.record == kNoRecord) continue;
      const core::Kind kind = graph.at(step.record).kind;
      if (kind == core::Kind::log || kind == core::Kind::request) step.link = Link::number;
      if (kind == core::Kind::send) step.link = Link::command;
    }
}

Explanation explained(const CausalGraph& graph, RecordIndex violation, const sim::Scenario& scenario) {
  const core::Record& record = graph.at(violation);
  Explanation out{record.more->text, happened_at(record), rule_of(record.more->text), record.more->detail, {}, false};
  out.declared = declares(scenario.expect, out.invariant);
  if (out.invariant == sim::kCommandRule && node_traits(scenario).have_roles) {
    out.threads = threads_of({.events = events_named_in(out.breach, graph, scenario)}, graph, scenario);
    return out;
  }
  const StepText text{graph, scenario};
  if (auto thread = thread_of_requests(graph, violation, scenario)) out.threads.push_back(std::move(*thread));
  for (const Branch& branch : branches_to(graph, violation, scenario))
    out.threads.push_back(thread_for(branch, graph, text, node_traits(scenario).serve_requests));
  if (const Branch losses = losses_before(graph, violation); !losses.records.empty())
    out.threads.push_back({losses.title, all_steps(losses, graph, text)});
  if (node_traits(scenario).serve_requests) add_completion(out, graph, violation, scenario);
  return out;
}

Explanation without_threads(const std::string& name, core::Instant at, const std::string& breach) {
  return {name, at, rule_of(name), breach, {}, false};
}

// `text` broken at blanks; lines after the first begin with `indent`.
void wrap(std::vector<std::string>& lines, std::string text, const std::string& indent, std::size_t width) {
  while (text.size() > width) {
    if (const std::size_t end = text.find('\n'); end <= width) {
      lines.push_back(text.substr(0, end));
      text.erase(0, end + 1);
      continue;
    }
    const std::size_t blank = text.rfind(' ', width);
    if (blank == std::string::npos || blank <= indent.size()) break;
    lines.push_back(text.substr(0, blank));
    text = indent + text.substr(blank + 1);
  }
  lines.push_back(text);
}

}  // namespace

std::vector<Explanation> explain(const CausalGraph& graph, const sim::Scenario& scenario) {
  std::vector<Explanation> out;
  std::set<std::string> seen;
  for (RecordIndex index = 0; index < graph.size(); ++index) {
    const core::Record& record = graph.at(index);
    if (record.kind == core::Kind::violation && seen.insert(record.more->text).second)
      out.push_back(explained(graph, index, scenario));
  }
  return out;
}

std::vector<Explanation> explain(const CausalGraph& graph, const sim::Scenario& scenario, const sim::Outcome& outcome) {
  std::vector<Explanation> out = explain(graph, scenario);
  const bool explained_failure = std::any_of(out.begin(), out.end(), [](const Explanation& e) { return !e.declared; });
  if (outcome.judgement.passed || explained_failure) return out;
  for (const sim::Expectation& expectation : outcome.judgement.expectations) {
    if (expectation.held) continue;
    out.push_back(without_threads("expect " + expectation.name, std::min(expectation.evidence.at, outcome.end),
                                  expectation.detail));
    const bool names_events = !expectation.evidence.events.empty();
    if (!node_traits(scenario).are_observed || names_events)
      out.back().threads = threads_of(expectation.evidence, graph, scenario);
    if (node_traits(scenario).are_observed && expectation.name == "leader_within")
      out.back().at = leader_overdue_at(scenario, outcome);
    if (node_traits(scenario).are_observed && expectation.name != "faults")
      for (const Branch& branch : program_branches(graph, kNoRecord, out.back().at, scenario))
        out.back().threads.push_back(thread_for(branch, graph, StepText{graph, scenario}, true));
    if (node_traits(scenario).serve_requests) add_completion(out.back(), graph, kNoRecord, scenario);
    if (node_traits(scenario).are_observed) break;  // the others would repeat these threads
  }
  return out;
}

std::vector<Explanation> explain(const sim::Scenario& scenario, std::uint64_t seed) {
  CausalGraph graph;
  const std::array<core::RecordSink*, 1> sinks{&graph};
  try {
    const sim::Outcome outcome = sim::replay(scenario, seed, sinks);
    return explain(graph, scenario, outcome);
  } catch (const core::CheckFailed& failed) {
    const core::Instant at = graph.size() == 0 ? core::Instant{} : graph.at(graph.size() - 1).at;
    std::vector<Explanation> out = explain(graph, scenario);
    out.push_back(without_threads("check", at, failed.what()));
    return out;
  }
}

core::Instant leader_overdue_at(const sim::Scenario& scenario, const sim::Outcome& outcome) {
  const core::Duration limit = scenario.expect.leader_within.value_or(core::Duration::forever());
  for (const sim::Span& span : outcome.judgement.leaderless)
    if (span.to - span.from > limit) return span.from + limit;
  return outcome.end;
}

std::vector<std::string> lines_of(const Explanation& explanation, std::size_t width, const std::string& debug) {
  std::vector<std::string> lines;
  const auto add_step = [&](const ExplanationStep& step, const std::string& margin, const std::string& indent) {
    using Link = ExplanationStep::Link;
    const Link link = debug.empty() ? Link::none : step.link;
    const std::string number = std::to_string(step.record);
    wrap(lines,
         margin + step.text + (link == Link::number ? "  [" + number + "]" : "") +
             (step.evidence ? "  <-- evidence" : ""),
         indent, width);
    if (link == Link::command) lines.push_back(indent + debug + " --record " + number);
  };
  const std::string declared = explanation.declared ? " (declared by the scenario)" : "";
  wrap(lines, explanation.invariant + " at " + sim::in_seconds(explanation.at) + declared, "  ", width);
  wrap(lines, "  Rule: " + explanation.rule, "  ", width);
  wrap(lines, "  What happened: " + explanation.breach + ".", "  ", width);
  if (explanation.completion) add_step(*explanation.completion, "  Where: ", "    ");
  std::size_t column = 0;  // as wide as the widest time
  for (const ExplanationThread& thread : explanation.threads)
    for (const ExplanationStep& step : thread.steps) column = std::max(column, sim::in_seconds(step.at).size());
  for (const ExplanationThread& thread : explanation.threads) {
    wrap(lines, "  " + thread.title + ":", "  ", width);
    for (const ExplanationStep& step : thread.steps) {
      const std::string time = sim::in_seconds(step.at);
      const std::string margin(column - time.size() + 4, ' ');
      add_step(step, margin + time + "  ", std::string(column + 8, ' '));
    }
  }
  return lines;
}

}  // namespace tools
