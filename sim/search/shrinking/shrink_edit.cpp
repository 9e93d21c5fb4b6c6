#include "sim/search/shrinking/shrink_edit.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <tuple>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/search/shrinking/scenario_cost.hpp"

namespace sim {
namespace {

template <class T>
void erase_marked(std::vector<T>& items, const std::vector<bool>& gone) {
  std::size_t place = 0;
  std::erase_if(items, [&](const T&) { return gone[place++]; });
}

void erase_events(Scenario& scenario, const std::vector<bool>& gone) {
  std::vector<PlannedEvent>& events = scenario.events;
  std::vector<std::uint32_t> number(events.size());
  std::uint32_t next = 0;
  for (std::size_t i = 0; i < events.size(); ++i) {
    number[i] = next;
    next += gone[i] ? 0U : 1U;
    std::set<std::uint32_t> after;
    for (const std::uint32_t cause : events[i].after)
      if (gone[cause])
        after.insert(events[cause].after.begin(), events[cause].after.end());
      else
        after.insert(cause);
    events[i].after.assign(after.begin(), after.end());
  }
  erase_marked(events, gone);
  for (PlannedEvent& event : events)
    for (std::uint32_t& cause : event.after) cause = number[cause];
  std::vector<std::uint32_t>& order = scenario.expect.order;
  for (std::vector<std::uint32_t>* expected : {&order, &scenario.expect.delivered}) {
    std::erase_if(*expected, [&](std::uint32_t event) { return gone[event]; });
    for (std::uint32_t& event : *expected) event = number[event];
  }
  if (order.size() < 2) order.clear();
}

std::size_t count_of(const Scenario& scenario, PartKind kind) {
  const std::array counts{scenario.workload.size(),
                          scenario.faults.size(),
                          scenario.membership.size(),
                          scenario.events.size(),
                          scenario.messages.size(),
                          scenario.steps.size(),
                          scenario.dispatch ? std::size_t{1} : std::size_t{0},
                          scenario.lights ? std::size_t{1} : std::size_t{0}};
  return counts[static_cast<std::size_t>(kind)];
}

void leave_out_dispatch(Scenario& scenario) {
  scenario.dispatch.reset();
  scenario.group.apps.of<core::CityPlan>().dispatch = {};
}

void leave_out_lights(Scenario& scenario) {
  scenario.lights.reset();
  scenario.group.apps.of<core::CityPlan>().lights = {};
}

std::vector<bool> marks(const Scenario& scenario, const Parts& parts, PartKind kind) {
  std::vector<bool> marked(count_of(scenario, kind));
  for (const Part& part : parts)
    if (part.kind == kind) marked[part.index] = true;
  return marked;
}

bool possible(const Action& action, std::size_t nodes) {
  const auto* shaped = std::get_if<ShapedPartition>(&action);
  if (shaped == nullptr) return true;
  return nodes >= (shaped->shape == Shape::bridge || shaped->shape == Shape::ring ? 3U : 2U);
}

bool has_valid_requests(const Scenario& scenario) {
  const TestLoad& test = *scenario.test;
  return test.start < end_of_writes(test) && std::all_of(scenario.events.begin(), scenario.events.end(),
                                               [&](const PlannedEvent& event) { return event.at < test.stop; });
}

// In a valid file, nothing comes after the end of the run, and nothing ends before it begins.
bool has_valid_times(const Scenario& scenario) {
  const auto loads = [](const SubmitLoad& load) { return load.start < load.stop; };
  const auto repeats = [](const Fault& fault) {
    const auto* every = std::get_if<Every>(&fault.trigger);
    return every == nullptr || every->from <= every->until;
  };
  // Each time once, ascending.
  const auto& leaders = scenario.expect.leader_at;
  const auto out_of_turn =
      std::adjacent_find(leaders.begin(), leaders.end(), [](const auto& a, const auto& b) { return a.at >= b.at; });
  if (out_of_turn != leaders.end()) return false;
  if (scenario.dispatch && scenario.dispatch->start >= scenario.dispatch->stop) return false;
  if (scenario.test && !std::ranges::is_sorted(scenario.test->rate_at, {}, &RateChange::at)) return false;
  if (scenario.test && !has_valid_requests(scenario)) return false;
  Scenario copy = scenario;
  const std::vector<Duration*> moments = times_of_events(copy);
  return std::all_of(scenario.workload.begin(), scenario.workload.end(), loads) &&
         std::all_of(scenario.faults.begin(), scenario.faults.end(), repeats) &&
         std::all_of(moments.begin(), moments.end(), [&](const Duration* at) { return *at <= scenario.duration; });
}

// A file may decide each fate of a message once.
bool has_each_fate_once(const std::vector<MessageFate>& fates) {
  std::set<std::tuple<core::Link, std::optional<core::MessageType>, std::string, std::uint64_t, MessageFate::What>>
      seen;
  return std::all_of(fates.begin(), fates.end(), [&](const MessageFate& fate) {
    return seen.insert({fate.link, fate.type, fate.called, fate.nth, fate.what}).second;
  });
}

bool possible(const Scenario& scenario) {
  const core::Config& group = scenario.group;
  if (scenario.servers && scenario.servers->nodes.size() != group.size()) return false;  // their settings name nodes
  return has_valid_times(scenario) && has_each_fate_once(scenario.messages) &&
         std::any_of(group.members.begin(), group.members.end(), [](const auto& member) { return member.founder; }) &&
         std::all_of(scenario.faults.begin(), scenario.faults.end(),
                     [&](const Fault& fault) { return possible(fault.action, group.size()); });
}

}  // namespace

Parts parts_of(const Scenario& scenario, PartKind kind) {
  Parts parts;
  for (std::size_t i = 0; i < count_of(scenario, kind); ++i) parts.push_back({kind, i});
  return parts;
}

Parts parts_of(const Scenario& scenario) {
  Parts parts;
  for (const PartKind kind :
       {PartKind::dispatch, PartKind::lights, PartKind::load, PartKind::fault, PartKind::membership, PartKind::event})
    for (const Part& part : parts_of(scenario, kind)) parts.push_back(part);
  return parts;
}

Scenario without(Scenario scenario, const Parts& parts) {
  const auto gone = [&](PartKind kind) { return marks(scenario, parts, kind); };
  erase_events(scenario, gone(PartKind::event));
  if (const auto left_out = gone(PartKind::dispatch); !left_out.empty() && left_out.front())
    leave_out_dispatch(scenario);
  if (const auto left_out = gone(PartKind::lights); !left_out.empty() && left_out.front()) leave_out_lights(scenario);
  erase_marked(scenario.workload, gone(PartKind::load));
  erase_marked(scenario.faults, gone(PartKind::fault));
  erase_marked(scenario.membership, gone(PartKind::membership));
  erase_marked(scenario.messages, gone(PartKind::fate));
  std::erase_if(scenario.messages, [&](const MessageFate& item) {
    return !item.event.empty() && std::ranges::count(scenario.events, item.event, &PlannedEvent::name) == 0;
  });
  erase_marked(scenario.steps, gone(PartKind::step));
  if (!scenario.steps.empty()) scenario.duration = time_of(scenario.steps.size());
  return scenario;
}

Scenario cut_to(Scenario scenario, Duration duration) {
  Parts late;
  for (const Part& part : parts_of(scenario, PartKind::event))
    if (scenario.events[part.index].at > duration) late.push_back(part);
  scenario = without(std::move(scenario), late);
  std::erase_if(scenario.membership, [&](const MembershipChange& change) { return change.at > duration; });
  std::erase_if(scenario.messages, [&](const MessageFate& fate) { return fate.at > duration; });
  std::erase_if(scenario.workload, [&](const SubmitLoad& load) { return load.start >= duration; });
  for (SubmitLoad& load : scenario.workload) load.stop = std::min(load.stop, duration);
  if (scenario.dispatch && scenario.dispatch->start >= duration) leave_out_dispatch(scenario);
  if (scenario.dispatch) {
    scenario.dispatch->stop = std::min(scenario.dispatch->stop, duration);
    std::erase_if(scenario.dispatch->away, [&](const DispatchLoad::Away& away) { return away.at > duration; });
  }
  std::erase_if(scenario.faults, [&](const Fault& fault) {
    const auto* at = std::get_if<At>(&fault.trigger);
    const auto* every = std::get_if<Every>(&fault.trigger);
    const auto* when = std::get_if<When>(&fault.trigger);
    return (at != nullptr && at->at > duration) || (when != nullptr && when->after > duration) ||
           (every != nullptr && every->from > duration);
  });
  for (Fault& fault : scenario.faults)
    if (auto* every = std::get_if<Every>(&fault.trigger)) {
      every->until = std::min(every->until, duration);
      every->every = std::min(every->every, duration);
    }
  std::erase_if(scenario.expect.leader_at, [&](const Expect::LeaderAt& wanted) { return wanted.at > duration; });
  scenario.duration = duration;
  return scenario;
}

Scenario without_stretch(Scenario scenario, Duration from, Duration until) {
  const auto is_within = [&](Duration time) { return from < time && time < until; };
  const auto moved = [&](Duration time) { return time - (std::clamp(time, from, until) - from); };
  Parts gone = parts_of(scenario, PartKind::event);
  std::erase_if(gone, [&](const Part& part) { return !is_within(scenario.events[part.index].at); });
  for (const Part& part : parts_of(scenario, PartKind::fault)) {
    Fault& fault = scenario.faults[part.index];
    const auto* at = std::get_if<At>(&fault.trigger);
    if (at == nullptr || has_effect(fault.action, effect::kCalm)) continue;
    if (fault.lasts) fault.lasts = moved(at->at + *fault.lasts) - moved(at->at);
    if (is_within(at->at) || fault.lasts == Duration{}) gone.push_back(part);
  }
  scenario = without(std::move(scenario), gone);
  for (Duration* time : times_of_events(scenario)) *time = moved(*time);
  scenario.duration = moved(scenario.duration);
  return scenario;
}

std::optional<Scenario> completed(Scenario scenario) {
  for (std::size_t i = 0; i < scenario.group.size(); ++i)
    scenario.group.members[i].founder = founds(scenario, static_cast<Member>(i));
  if (scenario.test)
    std::erase_if(scenario.test->rate_at, [&](const RateChange& change) { return change.at >= scenario.test->stop; });
  if (scenario.test && (scenario.test->stop_writes >= scenario.test->stop || !scenario.events.empty()))
    scenario.test->stop_writes.reset();
  if (!possible(scenario)) return std::nullopt;
  seal(scenario);
  return scenario;
}

}  // namespace sim
