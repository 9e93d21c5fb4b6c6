#include "tools/runs/explain/completion.hpp"

#include <algorithm>

#include "sim/scenario/monitor_rules.hpp"
#include "sim/scenario/rules.hpp"
#include "tools/runs/explain/evidence.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

Completion of_no_record(const std::string& reason) {
  return {.why_none = "no record completed it, since " + reason};
}

// Of the nodes that lead at `end`.
std::vector<RecordIndex> claims_before(const CausalGraph& graph, RecordIndex end) {
  std::vector<RecordIndex> found;
  for (RecordIndex index = 0; index < end; ++index) {
    const Record& r = graph.at(index);
    if (r.kind != Kind::role && r.kind != Kind::crash) continue;
    std::erase_if(found, [&](RecordIndex claim) { return graph.at(claim).node == r.node; });
    if (r.kind == Kind::role && r.role == core::Role::leader) found.push_back(index);
  }
  return found;
}

std::vector<RecordIndex> recorded_evidence(const CausalGraph& graph, RecordIndex violation) {
  const core::Details& found = *graph.at(violation).more;
  const auto last = [&](const auto& is) {
    const RecordIndex index = graph.last(is, violation);
    return index == kNoRecord ? std::vector<RecordIndex>{} : std::vector{index};
  };
  if (!found.requests.empty())
    return last([&](const Record& r) {
      return r.kind == Kind::answer && !r.more->fact.empty() && std::ranges::count(found.requests, r.id) > 0;
    });
  if (sim::is_monitor_rule(found.text) && !found.text.starts_with(sim::kMonitorRuleAtEnd))
    return last([](const Record& r) { return r.kind != Kind::violation; });  // the fact that the monitor was handling
  if (sim::rule_named(found.text).is(sim::failure::kShownByLine))
    return last([](const Record& r) { return r.kind == Kind::log; });
  return found.text == "two-leaders" ? claims_before(graph, violation) : evidence_for(graph, violation);
}

}  // namespace

Completion completion_of(const CausalGraph& graph, RecordIndex violation, const sim::Scenario& scenario) {
  Completion of_whole_run = of_no_record("it is about the run as a whole");
  if (violation == kNoRecord) return of_whole_run;
  if (std::vector<RecordIndex> evidence = recorded_evidence(graph, violation); !evidence.empty())
    return {std::move(evidence)};
  const Record& found = graph.at(violation);
  const auto times_out = [&](const Record& r) {
    return r.kind == Kind::answer && r.more->fact.empty() && r.node == found.node && r.at == found.more->happened;
  };
  if (!found.more->requests.empty() || graph.last(times_out, violation) != kNoRecord)
    return of_no_record("an answer is missing");
  if (found.more->happened < found.at) return {{violation}};
  if (sim::rule_named(found.more->text).is(sim::failure::kOfNoNode)) return of_whole_run;
  if (sim::rule_named(found.more->text).is(sim::failure::kOmission)) return of_no_record("something has not happened");
  if (found.node == core::kNobody || happened_at(found) == core::Instant{} + scenario.duration) return of_whole_run;
  return {{violation}};
}

}  // namespace tools
