#include "sim/search/shrinking/shrink.hpp"

#include <algorithm>
#include <map>
#include <array>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/json/json.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/search/shrinking/failure.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"
#include "sim/search/shrinking/shrink_passes.hpp"

namespace sim {
namespace {

using Pass = void (*)(ShrinkSearch&);

// Cheap passes that remove much come first.
constexpr std::array<Pass, 5> kRough{expect_no_more, cut_duration, leave_out_parts, thin_loads, leave_out_nodes};
constexpr std::array<Pass, 18> kAll{expect_no_more,        cut_duration,     leave_out_parts, inject_at_times,
                                    thin_dispatch,         leave_out_nodes,  thin_loads,      simplify_lights,
                                    simplify_group,        simplify_network, simplify_faults, leave_out_pairs,
                                    leave_out_and_recount, join_faults,      simplify_events, shorten_gaps,
                                    round_times,           cut_duration};

// For tests of programs, whose runs take long. The last kOfTimes passes remove nothing.
constexpr std::array<Pass, 14> kForPrograms{
    expect_no_more,  leave_out_idle_faults, list_requests,    leave_out_causes, leave_out_parts,
    thin_test,       leave_out_nodes,       simplify_network, simplify_group,   inject_at_times,
    simplify_faults, join_faults,           shorten_gaps,     round_times};
constexpr std::size_t kOfTimes = 2;

void run_passes(ShrinkSearch& search, std::span<const Pass> passes) {
  for (bool smaller = true; smaller && !search.over();) {
    const ScenarioCost before = cost_of(search.best());
    for (const Pass pass : passes) pass(search);
    smaller = cost_of(search.best()) < before && !search.saves_runs();
  }
}

void run_passes(ShrinkSearch& search) {
  run_passes(search, node_traits(search.best()).are_processes ? std::span<const Pass>{kForPrograms} : kAll);
}

// To change each time of a large test would take many runs, and gain little.
void shrink_test(ShrinkSearch& search) {
  constexpr std::size_t kLarge = 20;
  const auto is_large = [&] { return size_of(search.best()).parts() > kLarge; };
  const LinkModel network = search.best().network;
  expect_no_more(search);
  leave_out_idle_faults(search);
  list_requests(search);
  if (is_large()) leave_out_stretches(search);
  if (is_large()) run_passes(search, std::span{kForPrograms}.first(kForPrograms.size() - kOfTimes));
  if (!is_large()) run_passes(search);
  if (!search_again(search, network)) return;
  search.allow_more();
  run_passes(search);
}

// These have work of their own, since a test often uses up all before it gets to them.
void make_exact(ShrinkSearch& search) {
  constexpr std::size_t kMostNamed = 10;  // a rate of loss is easier to read than more messages
  search.allow_more();
  if (const Scenario with_rates = search.best(); name_messages(search)) {
    search.allow_more();
    run_passes(search);
    const Size size = size_of(search.best());
    if (size.fates > kMostNamed && size.parts() > size_of(with_rates).parts()) search.adopt_equal(with_rates);
  }
  search.allow_more();
  round_times(search);
}

// When a fault is injected first. Faults that wait for a record come last in the file.
Duration first_time(const Fault& fault) {
  if (const auto* at = std::get_if<At>(&fault.trigger)) return at->at;
  if (const auto* every = std::get_if<Every>(&fault.trigger)) return every->from;
  return Duration::forever();
}

std::string letters(std::size_t number) {
  const std::string last(1, static_cast<char>('a' + number % 26));
  return number < 26 ? last : letters(number / 26 - 1) + last;
}

// Programs get names such as c3:5, by client and request. In a smaller test these belong to other events.
void rename_submitted(std::vector<PlannedEvent>& requests) {
  std::map<std::string, std::string> names;
  std::vector<core::Json> bodies;
  for (const PlannedEvent& request : requests) {
    const core::Json& body = bodies.emplace_back(core::Json::parse_or_discard(request.request));
    if (!body.is_object() || !body.contains("depends_on") || body.value("event", "").find(':') == std::string::npos)
      return;
    names.try_emplace(body.value("event", ""), letters(names.size()));
  }
  for (std::size_t i = 0; i < requests.size(); ++i) {
    core::Json causes = core::Json::array();
    for (const core::Json& cause : bodies[i]["depends_on"])
      if (const auto found = names.find(cause.get<std::string>()); found != names.end())
        causes.push_back(found->second);
    bodies[i]["event"] = names.at(bodies[i].value("event", ""));
    bodies[i]["depends_on"] = std::move(causes);
    requests[i].request = bodies[i].dump_lossy();
  }
}

// Sorts faults by time; the order of faults with equal times stays.
Scenario sorted(const Scenario& scenario) {
  std::vector<std::pair<Duration, std::size_t>> places;
  for (const Fault& fault : scenario.faults) places.emplace_back(first_time(fault), places.size());
  std::sort(places.begin(), places.end());
  Scenario out = scenario;
  out.faults.clear();
  for (const auto& [time, place] : places) out.faults.push_back(scenario.faults[place]);
  return out;
}

// One candidate at a time: each is a copy, and there can be thousands of events.
bool leave_out_one(ShrinkSearch& search) {
  const auto less = [&](std::size_t which) { return one_less(search.best(), which); };
  return search.adopt_first(removable_parts(search.best()), less).has_value();
}

// Until no single part can be left out. False: the limit of work was reached before.
bool leave_out_last(ShrinkSearch& search) {
  search.begin("nothing can be left out");
  while (leave_out_one(search)) run_passes(search);
  return !search.over();
}

// Steps name their nodes, so no nodes are left out.
Shrunk shrink_steps(ShrinkSearch& search) {
  expect_no_more(search);
  leave_out_steps(search);
  search.allow_more();
  while (leave_out_one(search)) {
  }
  return {search.best(), search.tried(), !search.over()};
}

}  // namespace

Scenario with_new_names(Scenario scenario) {
  for (Fault& fault : scenario.faults) fault.line = 0;
  scenario.overrides.clear();
  std::map<std::string, std::string> names;
  for (std::size_t i = 0; i < scenario.events.size(); ++i)
    names[std::exchange(scenario.events[i].name, letters(i))] = letters(i);
  for (MessageFate& item : scenario.messages)
    if (!item.event.empty()) item.event = names[item.event];
  rename_submitted(scenario.events);
  return scenario;
}

std::optional<core::Instant> TestOracle::time_of_failure(const Scenario& scenario) {
  const std::optional<Failure> failure = try_out(scenario, scenario.seed);
  return failure ? std::optional{failure->at} : std::nullopt;
}

std::size_t removable_parts(const Scenario& scenario) {
  if (!scenario.steps.empty()) return scenario.steps.size();
  return scenario.group.size() + parts_of(scenario).size() + scenario.messages.size();
}

std::optional<Scenario> one_less(const Scenario& scenario, std::size_t which) {
  const std::size_t nodes = scenario.group.size(), steps = scenario.steps.size();
  if ((steps > 0 ? steps : nodes) == 1 && which == 0) return std::nullopt;
  if (steps > 0) return completed(without(scenario, {{PartKind::step, which}}));
  if (which < nodes) return completed(without_nodes(scenario, {static_cast<Member>(which)}));
  const Parts parts = parts_of(scenario);
  const std::size_t place = which - nodes;
  const Part part = place < parts.size() ? parts[place] : Part{PartKind::fate, place - parts.size()};
  return completed(without(scenario, {part}));
}

Shrunk shrink(Scenario failing, TestOracle& oracle, Effort effort) {
  ShrinkSearch search(std::move(failing), oracle, effort == Effort::rough);
  if (!search.best().steps.empty()) return shrink_steps(search);
  search.adopt_equal(cut_to(search.best(), search.best().duration));
  if (effort == Effort::rough) {
    for (const Pass pass : kRough) pass(search);
    return {with_new_names(search.best()), search.tried(), false};
  }
  if (node_traits(search.best()).use_sockets) keep_last_faults(search);
  if (node_traits(search.best()).serve_requests) {
    stop_at_failure(search);
    simplify_races(search);
  }
  if (node_traits(search.best()).serve_requests && !search.saves_runs())
    shrink_test(search);
  else
    run_passes(search);
  if (node_traits(search.best()).serve_requests) make_exact(search);
  search.adopt_equal(sorted(search.best()));
  search.allow_more();
  const bool minimal = leave_out_last(search);
  if (node_traits(search.best()).serve_requests) round_end(search);
  if (node_traits(search.best()).make_calls) {
    search.allow_more();
    narrow_switches(search);
  }
  return {with_new_names(search.best()), search.tried(), minimal};
}

}  // namespace sim
