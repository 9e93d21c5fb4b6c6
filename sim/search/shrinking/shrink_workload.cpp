// Simplifies what is submitted: loads, single events, and the clients and lamps of the applications.
#include <algorithm>
#include <array>

#include "sim/search/shrinking/shrink_edit.hpp"
#include "sim/search/shrinking/shrink_passes.hpp"

namespace sim {
namespace {

constexpr std::int64_t kMostEventsOfLoad = 1'000;

// The nodes at which a load submits, in turn; empty if they are known only during the run.
std::vector<Member> senders_of(const SubmitLoad& load, std::size_t nodes) {
  std::vector<Member> out;
  for (const Atom& atom : load.from) {
    if (atom.who == Atom::Who::member) out.push_back(atom.member);
    if (atom.who == Atom::Who::all)
      for (std::size_t i = 0; i < nodes; ++i) out.push_back(static_cast<Member>(i));
    if (atom.who != Atom::Who::member && atom.who != Atom::Who::all) return {};
  }
  std::sort(out.begin(), out.end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

// Turns each submission of the load into a planned event, if there are not too many.
std::optional<Scenario> as_events(const Scenario& scenario, std::size_t which) {
  const SubmitLoad& load = scenario.workload[which];
  const std::vector<Member> from = senders_of(load, scenario.group.size());
  if (from.empty() || (load.stop - load.start).ns / load.interval.ns > kMostEventsOfLoad) return std::nullopt;
  Scenario out = scenario;
  out.workload.erase(out.workload.begin() + static_cast<std::ptrdiff_t>(which));
  std::size_t turn = 0;
  for (Duration at = load.start; at < load.stop; at = at + load.interval, ++turn) {
    PlannedEvent event{
        "load" + std::to_string(which) + "_" + std::to_string(turn), from[turn % from.size()], at, {}, load.size};
    if (turn % load.chain != 0 && from.size() > 1) event.after = {static_cast<std::uint32_t>(out.events.size() - 1)};
    out.events.push_back(event);
  }
  return out;
}

// The scenario with one load reduced in different ways, the greatest reduction first.
std::vector<Scenario> with_less_load(const Scenario& scenario, std::size_t which) {
  std::vector<Scenario> out;
  const auto with = [&](auto change) {
    Scenario changed = scenario;
    change(changed.workload[which]);
    if (changed.workload[which].start < changed.workload[which].stop) out.push_back(changed);
  };
  const SubmitLoad& load = scenario.workload[which];
  with([](SubmitLoad& changed) { changed.clients = 0, changed.patience = SubmitLoad{}.patience; });
  for (const std::int64_t part : {8, 4, 2}) {
    const Duration length = (load.stop - load.start) / part;
    with([&](SubmitLoad& changed) { changed.stop = load.start + length; });
    with([&](SubmitLoad& changed) { changed.start = load.stop - length; });
  }
  for (const std::int64_t factor : {10, 5, 2})
    with([&](SubmitLoad& changed) { changed.interval = load.interval * factor; });
  with([](SubmitLoad& changed) { changed.size = SubmitLoad{}.size; });
  with([](SubmitLoad& changed) { changed.chain = 1; });
  with([](SubmitLoad& changed) { changed.patience = SubmitLoad{}.patience; });
  for (const std::uint32_t clients : {1U, 2U})
    if (clients < load.clients) with([&](SubmitLoad& changed) { changed.clients = clients; });
  for (std::size_t i = 0; i < scenario.group.size(); ++i)
    with([&](SubmitLoad& changed) { changed.from = {Atom{Atom::Who::member, static_cast<Member>(i), 1}}; });
  if (const auto events = as_events(scenario, which)) out.insert(out.begin(), *events);
  return out;
}

template <class Change>
Scenario with_each_event(Scenario scenario, Change change) {
  std::for_each(scenario.events.begin(), scenario.events.end(), change);
  return scenario;
}

}  // namespace

void thin_loads(ShrinkSearch& search) {
  search.begin("loads");
  for (std::size_t i = search.best().workload.size(); i-- > 0;)
    while (i < search.best().workload.size() && search.adopt_one_of(with_less_load(search.best(), i))) {
    }
}

void simplify_events(ShrinkSearch& search) {
  search.begin("events");
  search.adopt_one_of({with_each_event(search.best(), [](PlannedEvent& event) { event.after.clear(); })});
  search.adopt_one_of({with_each_event(search.best(), [](PlannedEvent& event) { event.size = PlannedEvent{}.size; })});
  for (std::size_t i = 0; i < search.best().events.size() && !search.over(); ++i) {
    for (std::size_t k = search.best().events[i].after.size(); k-- > 0;) {
      Scenario fewer = search.best();
      fewer.events[i].after.erase(fewer.events[i].after.begin() + static_cast<std::ptrdiff_t>(k));
      search.adopt_one_of({fewer});
    }
    Scenario plain = search.best();
    plain.events[i].size = PlannedEvent{}.size;
    search.adopt_one_of({plain});
  }
}

void thin_dispatch(ShrinkSearch& search) {
  search.begin("fewer clients");
  const auto change = [&](auto edit) {
    Scenario candidate = search.best();
    if (!candidate.dispatch) return false;
    edit(*candidate.dispatch);
    return search.adopt_one_of({std::move(candidate)});
  };
  const DispatchLoad usual;
  change([](DispatchLoad& load) { load.away.clear(); });
  for (std::size_t i = 0; search.best().dispatch && i < search.best().dispatch->away.size();)
    if (!change([&](DispatchLoad& load) { load.away.erase(load.away.begin() + static_cast<std::ptrdiff_t>(i)); })) ++i;
  while (change([](DispatchLoad& load) { load.crash_every = load.crash_every * 2; })) {
  }
  for (std::uint32_t DispatchLoad::*const number :
       {&DispatchLoad::cars, &DispatchLoad::ambulances, &DispatchLoad::hospitals, &DispatchLoad::beds})
    change([&](DispatchLoad& load) { load.*number = usual.*number; });
  for (Duration DispatchLoad::*const time :
       {&DispatchLoad::leg, &DispatchLoad::handover, &DispatchLoad::stay, &DispatchLoad::patience})
    change([&](DispatchLoad& load) { load.*time = usual.*time; });
}

void simplify_lights(ShrinkSearch& search) {
  if (!search.best().lights) return;
  search.begin("lights");
  const auto change = [&](auto make) {
    Scenario changed = search.best();
    make(changed.group.apps.of<core::CityPlan>().lights, *changed.lights);
    search.adopt_one_of({changed});
  };
  using core::LightsPlan;
  for (const std::uint32_t crossings : {1U, search.best().group.apps.of<core::CityPlan>().lights.intersections / 2})
    change([&](LightsPlan& plan, LightsLoad&) { plan.intersections = std::max(crossings, 1U); });
  change([](LightsPlan& plan, LightsLoad& load) { plan.order = core::PhaseOrder::round_robin, load.cars_every = {}; });
  change([](LightsPlan&, LightsLoad& load) { load.lamp_drift_ppm = 0; });
  change([](LightsPlan& plan, LightsLoad&) { plan.approaches = LightsPlan{}.approaches; });
  change([](LightsPlan& plan, LightsLoad&) {
    const LightsPlan plain;
    plan.green = plain.green, plan.yellow = plain.yellow, plan.all_red = plain.all_red;
    plan.min_green = plain.min_green;
  });
  change([](LightsPlan& plan, LightsLoad&) { plan.leases = true; });
}

}  // namespace sim
