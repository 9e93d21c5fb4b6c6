#include "sim/search/shrinking/scenario_cost.hpp"

#include <algorithm>
#include <array>
#include <tuple>

#include "sim/hardware/network/network.hpp"
#include "sim/scenario/format_expect.hpp"
#include "sim/scenario/format_faults.hpp"
#include "sim/scenario/format_group.hpp"
#include "sim/scenario/format_workload.hpp"
#include "sim/scenario/request_rates.hpp"
#include "sim/search/shrinking/concrete.hpp"

namespace sim {
namespace {

constexpr std::size_t kRandom = 2;  // a random value is harder to understand than a fixed one
constexpr std::size_t kLoad = 10;   // for each submission of a load, since planned events are easier to read

// Random requests; those that the file lists are events.
std::size_t requests(const Scenario& scenario) {
  if (!has_clients(scenario) || !scenario.events.empty()) return 0;
  return 1 + static_cast<std::size_t>(expected_requests(*scenario.test));
}

std::size_t crashes(const DispatchLoad& load) {
  const SubmitLoad reports{.interval = load.crash_every, .from = {}, .start = load.start, .stop = load.stop};
  return 1 + submissions(reports);
}

std::size_t injections(const Fault& fault) {
  const auto* every = std::get_if<Every>(&fault.trigger);
  if (every == nullptr || every->from > every->until) return 1;
  return static_cast<std::size_t>((every->until - every->from).ns / every->every.ns) + 1;
}

std::size_t complexity(const Latency& latency) {
  if (latency.shape == Latency::Shape::fixed) return latency.a == Duration::ms(5) ? 0 : 1;
  return latency.shape == Latency::Shape::uniform ? kRandom : kRandom + 1;
}

std::size_t complexity(const Target& target) {
  std::size_t sum = 0;
  for (const Atom& atom : target) sum += atom.who == Atom::Who::random ? kRandom + atom.count : 1;
  return sum;
}

// The complexity of one key, by its value and its default.
struct KeyComplexity {
  std::size_t operator()(const Target& value, const Target&) const { return complexity(value); }
  std::size_t operator()(const Latency& value, const Latency&) const { return complexity(value); }
  std::size_t operator()(const std::optional<Latency>& value, const std::optional<Latency>&) const {
    return value ? 1 + complexity(*value) : 0;
  }
  template <class T>
  std::size_t operator()(const std::vector<T>& value, const std::vector<T>&) const {
    return value.size();
  }
  template <class T>
  std::size_t operator()(const T& value, const T& standard) const {
    return value == standard ? 0 : 1;
  }
};

// Of keys that cannot be left out, only targets count.
template <class Value>
std::size_t complexity(const auto& table, const Value& value, const Value& simplest = Value{}) {
  std::size_t sum = 0;
  format::each_key(
      table, value, simplest,
      [&]<class T>(const char*, const T& member, const T& standard, const auto&, const format::About& about) {
        if (about.written != format::Written::never && (!about.needed || std::is_same_v<T, Target>))
          sum += KeyComplexity{}(member, standard);
      });
  return sum;
}

// For each kind of value in format::ValueOf.
struct ActionComplexity {
  std::size_t operator()(const auto& action, format::Nodes) const { return complexity(action.who); }
  std::size_t operator()(const Partition& action, format::Groups) const {
    std::size_t sum = 0;
    for (const Target& group : action.groups) sum += 1 + complexity(group);
    return sum;
  }
  template <class Table>
  std::size_t operator()(const auto& action, const format::Keys<Table>& keys) const {
    return complexity(keys.table, action);
  }
  std::size_t operator()(const auto&, format::All) const { return 0; }
};

std::size_t complexity(const Fault& fault) {
  std::size_t sum =
      (fault.lasts ? 1 : 0) + type_of(fault.action).cost + format::with_value(fault.action, ActionComplexity{});
  if (const auto* when = std::get_if<When>(&fault.trigger))
    sum += 3U + (when->nth > 1 ? 1U : 0U) + (when->plus == Duration{} ? 0U : 1U) +
           (when->node == core::kNobody ? 0U : 1U) + (when->type.empty() ? 0U : 1U);
  return sum + (std::holds_alternative<Every>(fault.trigger) ? 4 * injections(fault) : 0);
}

std::size_t complexity(const core::Config& group) {
  std::size_t sum = complexity(format::group_keys, group) + complexity(format::timing_keys, group.timing);
  for (const core::MemberInfo& member : group.members) sum += (member.rank == 0 ? 0U : 1U) + (member.standby ? 1U : 0U);
  return sum;
}

std::size_t complexity(const LinkModel& model) {
  std::size_t sum = complexity(format::link_keys, model, plain_network());
  for (const std::uint32_t share : {model.loss_ppm, model.duplicate_ppm, model.reorder_ppm})
    sum += share == 0 ? 0 : kRandom - 1;
  return sum;
}

std::size_t complexity_of_expect(const Scenario& scenario) {
  const Expect& expect = scenario.expect;
  return (expect.all_invariants ? 0U : 1U + expect.invariants.size()) +
         complexity(format::expect_keys, expect, format::default_expect(scenario.group.timing));
}

// Their times and numbers count elsewhere.
std::size_t complexity_of_sends(const Scenario& scenario) {
  std::size_t sum = kLoad * requests(scenario);
  for (const SubmitLoad& load : scenario.workload)
    sum += kLoad * submissions(load) +
           complexity(format::submit_keys, load, {.interval = load.interval, .start = load.start, .stop = load.stop});
  for (const PlannedEvent& event : scenario.events)
    sum += event.after.size() + (event.size == PlannedEvent{}.size ? 0 : 1);
  for (const MembershipChange& change : scenario.membership) sum += complexity(change.who);
  const core::CityPlan& city = scenario.group.apps.of<core::CityPlan>();
  if (scenario.lights)
    sum +=
        complexity(format::lights_keys, std::pair{*scenario.lights, city.lights}, {{}, format::default_lights_plan()});
  if (const std::optional<DispatchLoad>& load = scenario.dispatch)
    sum += load->away.size() * 3 + complexity(format::dispatch_keys, std::pair{*load, city.dispatch},
                                              {{.start = load->start, .stop = load->stop, .away = {}}, {}});
  return sum;
}

std::size_t complexity(const Scenario& scenario) {
  std::size_t sum = complexity(scenario.group) + complexity(scenario.network) + complexity_of_sends(scenario) +
                    complexity_of_expect(scenario) + complexity(format::disk_keys, scenario) +
                    (scenario.seed == 1 ? 0 : 1);
  for (const auto& [member, own] : scenario.own_settings)
    sum += 1 + complexity(format::timing_keys, own.timing, scenario.group.timing);
  for (const LinkOverride& link : scenario.links) sum += 1 + complexity(format::changed_link_keys, link);
  for (const Fault& fault : scenario.faults) sum += complexity(fault);
  return sum;
}

}  // namespace

Size size_of(const Scenario& scenario) {
  Size size{.nodes = scenario.group.size(),
            .sends = scenario.events.size() + scenario.membership.size(),
            .fates = scenario.messages.size(),
            .steps = scenario.steps.size(),
            .duration = scenario.duration};
  for (const Fault& fault : scenario.faults) size.faults += injections(fault);
  for (const SubmitLoad& load : scenario.workload) size.sends += submissions(load);
  if (scenario.lights) size.sends += scenario.group.apps.of<core::CityPlan>().lights.intersections;
  if (scenario.dispatch) size.sends += crashes(*scenario.dispatch);
  size.sends += requests(scenario);
  return size;
}

std::size_t roughness(Duration time) {
  constexpr std::array steps{Duration::s(1),   Duration::ms(500), Duration::ms(100), Duration::ms(50),
                             Duration::ms(10), Duration::ms(1),   Duration::us(1)};
  for (std::size_t i = 0; i < steps.size(); ++i)
    if (time.ns % steps[i].ns == 0) return i;
  return steps.size();
}

std::vector<Duration*> times_of_events(Scenario& scenario) {
  std::vector<Duration*> moments;
  for (SubmitLoad& load : scenario.workload) moments.insert(moments.end(), {&load.start, &load.stop});
  for (PlannedEvent& event : scenario.events) moments.push_back(&event.at);
  if (scenario.test) {
    moments.insert(moments.end(), {&scenario.test->start, &scenario.test->stop});
    if (scenario.test->stop_writes) moments.push_back(&*scenario.test->stop_writes);
    for (RateChange& change : scenario.test->rate_at) moments.push_back(&change.at);
  }
  if (scenario.dispatch) {
    moments.insert(moments.end(), {&scenario.dispatch->start, &scenario.dispatch->stop});
    for (DispatchLoad::Away& away : scenario.dispatch->away) moments.push_back(&away.at);
  }
  for (MembershipChange& change : scenario.membership) moments.push_back(&change.at);
  for (Fault& fault : scenario.faults) {
    if (auto* at = std::get_if<At>(&fault.trigger)) moments.push_back(&at->at);
    if (auto* every = std::get_if<Every>(&fault.trigger)) moments.insert(moments.end(), {&every->from, &every->until});
    if (auto* when = std::get_if<When>(&fault.trigger); when != nullptr && when->after)
      moments.push_back(&*when->after);
  }
  for (MessageFate& fate : scenario.messages)
    if (fate.what != MessageFate::What::drop) moments.push_back(&fate.at);
  for (Expect::LeaderAt& wanted : scenario.expect.leader_at) moments.push_back(&wanted.at);
  return moments;
}

std::vector<Duration*> durations_of(Scenario& scenario) {
  std::vector<Duration*> spans;
  for (Fault& fault : scenario.faults) {
    if (fault.lasts) spans.push_back(&*fault.lasts);
    if (auto* when = std::get_if<When>(&fault.trigger)) spans.push_back(&when->plus);
    if (auto* clock = std::get_if<ClockFault>(&fault.action)) spans.push_back(&clock->step);
    if (auto* restart = std::get_if<RollingRestart>(&fault.action)) spans.push_back(&restart->wait);
  }
  return spans;
}

ScenarioCost cost_of(const Scenario& scenario) {
  ScenarioCost order;
  order.size = size_of(scenario);
  order.complexity = complexity(scenario);
  for (const Fault& fault : scenario.faults)
    if (const auto* when = std::get_if<When>(&fault.trigger))
      order.total = order.total + Duration{static_cast<std::int64_t>(when->nth)};
  for (const MessageFate& fate : scenario.messages)
    order.total = order.total + Duration{static_cast<std::int64_t>(fate.nth)};
  Scenario copy = scenario;
  for (const auto& times : {times_of_events(copy), durations_of(copy)})
    for (const Duration* time : times) {
      order.roughness += roughness(*time);
      order.total = order.total + (*time < Duration{} ? Duration{} - *time : *time);
    }
  return order;
}

}  // namespace sim
