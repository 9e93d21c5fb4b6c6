#include "tools/runs/explain/explain.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <set>

#include "core/base/check.hpp"
#include "core/group/names.hpp"
#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/judge/verdict/tested_rules.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/rules.hpp"
#include "tools/runs/explain/branches.hpp"
#include "tools/runs/explain/completion.hpp"
#include "tools/runs/explain/deciding_messages.hpp"
#include "tools/runs/explain/expectation_steps.hpp"
#include "tools/runs/explain/program_branches.hpp"
#include "tools/runs/explain/program_steps.hpp"
#include "tools/runs/explain/rules.hpp"
#include "tools/runs/explain/step_text.hpp"

namespace tools {
namespace {

constexpr std::size_t kFirstSteps = 4, kLastSteps = 5;  // that a long thread keeps
constexpr std::size_t kMostDeciding = 16;               // between these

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

// What sets off the steps behind it, or is their result.
bool decides(const ExplanationStep& step, const CausalGraph& graph) {
  using enum core::Kind;
  constexpr std::array kCauses{suspect, fault, heal, fate, crash, restart, core::Kind::pause, resume, hold, drop};
  const core::Record& record = graph.at(step.record);
  const bool steps_down = record.reason != core::Reason::none && record.role != core::Role::claiming;
  const bool moves_lead = record.kind == role && (record.role == core::Role::leader || steps_down);
  return step.evidence || moves_lead || std::ranges::count(kCauses, record.kind) > 0;
}

// A long thread keeps its first and last steps, and the newest deciding ones between them. Each stretch of others is
// replaced by the number of its steps.
std::vector<ExplanationStep> shortened(const std::vector<ExplanationStep>& steps, const CausalGraph& graph) {
  std::vector<bool> kept(steps.size());
  std::size_t deciding = 0;
  for (std::size_t i = steps.size(); i-- > 0;) {
    const bool is_at_an_end = i < kFirstSteps || i + kLastSteps >= steps.size();
    kept[i] = is_at_an_end || (deciding < kMostDeciding && decides(steps[i], graph));
    if (kept[i] && !is_at_an_end) ++deciding;
  }
  std::vector<ExplanationStep> out;
  for (std::size_t first = 0, end = 0; first < steps.size(); first = end) {
    end = first + 1;
    while (!kept[first] && !kept[end]) ++end;
    const std::size_t count = end - first;
    out.push_back(count == 1 ? steps[first]
                             : ExplanationStep{steps[first].at, "… " + sim::counted(count, "step") + " left out"});
  }
  return out;
}

ExplanationThread thread_for(const Branch& branch, const CausalGraph& graph, const StepText& text, bool whole) {
  const std::vector<ExplanationStep> steps = all_steps(branch, graph, text);
  return {branch.title, whole ? steps : shortened(steps, graph)};
}

// The newest before the violation that no other thread has.
Branch fates_before(const CausalGraph& graph, RecordIndex violation, const std::vector<Branch>& others) {
  constexpr std::size_t kMost = 8;
  Branch branch{"What the items of `messages` did", kNoRecord, {}};
  for (RecordIndex index = violation; index-- > 0 && branch.records.size() < kMost;) {
    const auto has_it = [&](const Branch& other) { return other.records.contains(index); };
    if (graph.at(index).kind == core::Kind::fate && std::ranges::none_of(others, has_it)) branch.records.insert(index);
  }
  return branch;
}

// Each id of an event that has a name becomes "m2 (q:1)".
std::string with_names(const std::string& text, const CausalGraph& graph, const sim::Scenario& scenario) {
  if (graph.names().empty()) return text;
  std::string out;
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
    end = std::min(text.find_first_of(" ,;()", begin), text.size());
    const std::string word = text.substr(begin, end - begin);
    const std::optional<core::EventId> event = core::event_named(scenario.group, word);
    const bool is_named = event && graph.names().contains(*event);
    const std::string name = is_named ? StepText{graph, scenario}.name(*event) + " (" : "";
    out += is_named && !out.ends_with(name) ? name + word + ")" : word;
    out += text.substr(end, 1);
  }
  return out;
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

// Of a shared object: the oldest few of each node. A save that ends in the instant of the violation may have caused it.
Branch open_saves(const CausalGraph& graph, RecordIndex violation) {
  constexpr std::size_t kMostOfNode = 3;
  std::map<core::Member, std::deque<RecordIndex>> open;
  for (RecordIndex index = 0; index < violation; ++index) {
    const core::Record& record = graph.at(index);
    if (record.kind == core::Kind::crash) open.erase(record.node);
    if (record.kind != core::Kind::call) continue;
    if (record.more->detail == "write")
      open[record.node].push_back(index);
    else if (record.at < graph.at(violation).at && !open[record.node].empty())
      open[record.node].pop_front();
  }
  Branch branch{"The oldest saves that had not ended until then", kNoRecord, {}};
  for (const auto& [node, saves] : open)
    for (std::size_t i = 0; i < std::min(saves.size(), kMostOfNode); ++i) branch.records.insert(saves[i]);
  return branch;
}

// No call of a program has sent a packet that only opens or closes a connection, or acknowledges.
bool brings_contents(const CausalGraph& graph, RecordIndex message) {
  const RecordIndex send = graph.sent(message);
  if (send == kNoRecord || graph.at(send).more == nullptr) return false;
  const core::Details& sent = *graph.at(send).more;
  return packet_field(sent, "sockets").empty() || !packet_field(sent, "text").empty();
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
      const bool is_lost = kind == core::Kind::drop && brings_contents(graph, step.record);
      if (kind == core::Kind::log || kind == core::Kind::request || is_lost) step.link = Link::number;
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
  out.breach = with_names(out.breach, graph, scenario);
  std::vector<Branch> branches = branches_to(graph, violation, scenario);
  if (Branch fates = fates_before(graph, violation, branches); !fates.records.empty())
    branches.insert(branches.begin(), std::move(fates));
  for (const Branch& branch : branches)
    out.threads.push_back(thread_for(branch, graph, text, node_traits(scenario).serve_requests));
  if (const Branch losses = losses_before(graph, violation); !losses.records.empty())
    out.threads.push_back({losses.title, all_steps(losses, graph, text)});
  if (scenario.test && scenario.test->in_process)
    if (const Branch saves = open_saves(graph, violation); !saves.records.empty())
      out.threads.push_back({saves.title, all_steps(saves, graph, text)});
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
  for (const sim::Violation& violation : outcome.judgement.violations) {
    if (std::ranges::count(out, violation.invariant, &Explanation::invariant) > 0) continue;  // the graph has it
    out.push_back(without_threads(violation.invariant, violation.at, violation.detail));
    out.back().declared = declares(scenario.expect, violation.invariant);
  }
  const bool explained_failure = std::any_of(out.begin(), out.end(), [](const Explanation& e) { return !e.declared; });
  if (outcome.judgement.passed || explained_failure) return out;
  for (const sim::Expectation& expectation : outcome.judgement.expectations) {
    if (expectation.held) continue;
    out.push_back(without_threads("expect " + expectation.name, std::min(expectation.evidence.at, outcome.end),
                                  with_names(expectation.detail, graph, scenario)));
    const bool names_events = !expectation.evidence.events.empty();
    if (!node_traits(scenario).are_observed || names_events)
      out.back().threads = threads_of(expectation.evidence, graph, scenario);
    if (expectation.name == "delivered")
      if (ExplanationThread last = last_deliveries(graph, scenario); !last.steps.empty())
        out.back().threads.push_back(std::move(last));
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

std::vector<Explanation> explain_further(const CausalGraph& graph, const sim::Scenario& scenario) {
  constexpr std::uint64_t kMostWork = 20'000'000;  // records: an explanation may read the whole graph
  constexpr std::size_t kMostOfRule = 20;
  std::map<std::string, std::size_t> counts;
  std::multimap<std::size_t, RecordIndex> by_turn;  // so that no rule uses up the work of the others
  for (RecordIndex index = 0; index < graph.size(); ++index) {
    if (graph.at(index).kind != core::Kind::violation) continue;
    const std::size_t turn = counts[graph.at(index).more->text]++;
    if (turn > 0 && turn < kMostOfRule) by_turn.emplace(turn, index);
  }
  std::vector<Explanation> out;
  for (const auto& [turn, index] : by_turn)
    if (std::uint64_t{graph.size()} * out.size() < kMostWork) out.push_back(explained(graph, index, scenario));
  return out;
}

std::vector<Explanation> explain(const sim::Scenario& scenario, std::uint64_t seed) {
  CausalGraph graph;
  const std::array<core::RecordSink*, 1> sinks{&graph};
  try {
    sim::Outcome outcome = sim::replay(scenario, seed, sinks);
    demand_any_test(scenario, outcome.judgement);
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
