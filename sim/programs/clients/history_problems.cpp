#include "sim/programs/clients/history_problems.hpp"

#include <algorithm>
#include <map>

#include "sim/base/text/group_text.hpp"
#include "sim/judge/facts/outages.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {
namespace {

// `which`: "no operation succeeded, so the test says nothing".
sim::Outside::Problem nothing_answered(const std::string& which, const Operation& first) {
  const bool unsupported = first.answer.is_object() && first.answer.value("code", Json()) == 10;
  return {.rule = "nothing-answered",
          .detail = which + "; the first one, " + body_text(first.request) + " at " + sim::in_seconds(first.begin) +
                    ", got " + (first.answer.is_null() ? "no answer" : body_text(first.answer)) +
                    (unsupported ? ". If that is intended, set `expect: {tolerated: [nothing-answered]}`" : ""),
          .node = first.node,
          .requests = {core::EventId::asked_by(first.client, first.msg_id)}};
}

bool is_checked_refusal(const Operation& operation) {
  const Json code = operation.answer.is_object() ? operation.answer.value("code", Json()) : Json();
  const Json& type = operation.request["type"];
  return (code == 20 && (type == "read" || type == "cas")) || (code == 22 && type == "cas");
}

}  // namespace

sim::Outside::Problem problem_of(const Contradiction& contradiction, const History& history) {
  sim::Outside::Problem problem{contradiction.rule, contradiction.detail};
  std::vector<std::string> names;
  for (const std::size_t index : contradiction.operations) {
    const Operation& operation = history.at(index);
    const core::Instant at = operation.end < core::Instant::never() ? operation.end : operation.begin;
    problem.at = names.empty() ? at : std::max(problem.at, at);
    problem.node = operation.node;
    problem.requests.push_back(core::EventId::asked_by(operation.client, operation.msg_id));
    names.push_back(operation.name());
  }
  if (!names.empty()) problem.detail += (names.size() == 1 ? " (request " : " (requests ") + list_text(names) + ")";
  return problem;
}

void quote_last_read(sim::Outside::Problem& problem, const History& history, const TestPlan& plan) {
  const auto is_read = [](const Operation& one) { return one.last || type_in(one.request) == sim::kFinalRead; };
  const auto last = std::ranges::find_if(history.rbegin(), history.rend(), is_read);
  if (last == history.rend() || last->result == Operation::Result::ok) return;
  const std::string answer = last->answer.is_null() ? "" : body_text(last->answer);
  problem.detail += "; " + sim::last_failure_text(body_text(last->request), plan.node_names.at(last->node), last->begin,
                                                  plan.request_timeout(), answer);
}

Unanswered unanswered_types(const History& history, std::size_t load, const TestPlan& plan) {
  struct OfType {
    const Operation* first;
    bool succeeded = false, refused = false;
  };
  std::map<std::string, OfType> types;
  bool any = false;
  for (const Operation& each : history) {
    OfType& type = types.try_emplace(type_in(each.request), OfType{&each}).first->second;
    if (each.result == Operation::Result::ok) type.succeeded = any = true;
    if (sim::has_model(plan.workload, sim::DataModel::registers) && is_checked_refusal(each)) type.refused = true;
  }
  if (!any && !history.empty())
    return {{nothing_answered("no operation succeeded, so the test says nothing", history.front())}, {}, {""}};
  Unanswered found;
  for (const auto& [name, type] : types) {
    if (type.succeeded || type.first >= history.data() + load) continue;
    const std::string what = "no \"" + name + "\" succeeded";
    if (!plan.requests.empty() || plan.until_answered || (type.refused && !plan.each_type_succeeds)) {
      found.notes.push_back(sim::untested(what));
      continue;
    }
    found.problems.push_back(nothing_answered(what + ", so the test says nothing about it", *type.first));
    found.types.push_back(name);
  }
  return found;
}

}  // namespace tools
