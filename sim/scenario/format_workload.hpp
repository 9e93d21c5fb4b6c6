// The tables of the format: the items of `workload`.
#pragma once

#include "sim/scenario/format.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim::format {

inline constexpr Bytes kPayload{{0, 1 << 20}};

inline constexpr std::uint32_t kMostClients = 10'000;  // of one load

// An operation of the key-value store.
Parsed<std::string> parse_operation(std::string_view text);
inline constexpr Form<std::string> kOperation{parse_operation, [](std::string text) { return text; },
                                              "^(put \\S+ \\S+|get \\S+|cas \\S+ \\S+ \\S+)$"};

inline constexpr auto submit_keys = [](auto&& load, auto&& key) {
  key("submit", load.interval, kRate,
      About{"Events at a steady rate, that of all `from` nodes together; they submit in turn.", "1200/m, 1/130ms"}
          .always());
  key("from", load.from, Nodes{}, {"The nodes that submit.", "n1"});
  key("clients", load.clients, Whole{0, kMostClients},
      About{"How many clients take turns. They begin at the `from` nodes, and behave as `bellwether submit`. With 0, "
            "each event goes straight to its node, and a node that is down or paused misses its turn.",
            "50, 0", "one for each node of `from`"}
          .always());
  key("patience", load.patience, Span{Duration::ms(1), Duration::s(360'000)},
      About{"How long a client waits for an answer before it tries another node, as `submit --timeout`.", "5s"}.only_if(
          load.clients > 0));
  key("start", load.start, WithinRun{}, {"When it begins.", "2s"});
  key("stop", load.stop, WithinRun{},
      {"When it ends.", "50s", "15s before the end, or 5s after the last fault if that is later"});
  key("size", load.size, kPayload, {"Payload bytes of each event."});
  key("chain", load.chain, Whole{1, 1'000'000},
      {"So many events in a row, each of which depends on the one before.", "3"});
  key("kv_keys", load.kv_keys, Whole{1, 1'000'000},
      {"The events are operations of the key-value store (put, get, compare-and-set), on so many keys.", "4"});
  key("kv_fill", load.kv_fill, Truth{},
      {"With `kv_keys`: each event puts `size` bytes into the next key, which makes a large state.", "true"});
};

// But for `after`, which names other events.
inline constexpr auto event_keys = [](auto&& event, auto&& key) {
  key("event", event.name, Name{}, {"The name of a single event, which is submitted once.", "a"});
  key("from", event.from, OneNode{}, {.text = "The node that submits it.", .examples = "n1", .needed = true});
  key("at", event.at, WithinRun{}, {.text = "When it is submitted.", .examples = "20s", .needed = true});
  key("size", event.size, kPayload, {"Its payload bytes."});
  key("client", event.client, Text{},
      {"The client that submits it. If it submits its event `number` again, at any node, the group delivers it once.",
       "c1", "none"});
  key("number", event.number, Whole{1},
      About{"The number that the client gives its event, ascending.", "3"}.always_if(!event.client.empty()));
  key("kv", event.kv, kOperation,
      {"It is this operation of the key-value store: put KEY VALUE, get KEY, or cas KEY EXPECTED VALUE "
       "(compare-and-set).",
       "put x 1, cas x 1 2"});
};

// Emergency dispatch: the clients, and the plan that all nodes share.
inline constexpr auto dispatch_keys = [](auto&& both, auto&& key) {
  auto& [load, plan] = both;
  constexpr Whole clients{0, 10'000};
  constexpr Duration longest = Duration::s(360'000);
  key("cars", load.cars, Whole{1, clients.most}, {"How many cars."});
  key("ambulances", load.ambulances, clients, {"How many ambulances."});
  key("hospitals", load.hospitals, clients, {"How many hospitals."});
  key("beds", load.beds, Whole{0, 1'000'000}, {"Beds in each hospital."});
  key("crash_every", load.crash_every, Span{Duration::ms(1), longest},
      {"The time between two crashes; the cars crash in turn."});
  key("start", load.start, WithinRun{}, {"When crashes begin.", "2s"});
  key("stop", load.stop, WithinRun{},
      {"When crashes end.", "45s", "15s before the end, or 5s after the last fault if that is later"});
  key("give_back", plan.give_back, Span{Duration::ms(1), longest},
      {"A client that is at no server for so long is gone; its work is given to others."});
  key("leg", load.leg, Span{{}, longest},
      {"How long an ambulance drives: from dispatched to arrived, to transporting, to at_hospital, each."});
  key("handover", load.handover, Span{{}, longest}, {"From at_hospital to completed."});
  key("stay", load.stay, Span{{}, longest}, {"How long a patient needs the bed."});
  key("patience", load.patience, Span{Duration::ms(1), longest},
      {"How long a client waits for an answer before it tries another server."});
};

// A client of dispatch that is switched off for a while.
inline constexpr auto away_keys = [](auto&& away, auto&& key) {
  key("who", away.who, Text{}, {.text = "Its name.", .examples = "ambulance1, hospital2, car3", .needed = true});
  key("at", away.at, WithinRun{}, {.text = "When it is switched off.", .examples = "20s", .needed = true});
  key("for", away.lasts, Span{Duration{1}, Duration::s(360'000)},
      {.text = "How long it is off.", .examples = "30s", .needed = true});
};

inline constexpr std::array kPhaseOrders{Word{"round_robin", core::PhaseOrder::round_robin},
                                         Word{"demand", core::PhaseOrder::demand}};

inline core::LightsPlan default_lights_plan() {
  core::LightsPlan plan;
  plan.intersections = 1;
  return plan;
}

// Traffic lights: the plan that all nodes share, and the lamps and cars around it.
inline constexpr auto lights_keys = [](auto&& both, auto&& key) {
  auto& [load, plan] = both;
  constexpr Duration longest = Duration::s(3'600);
  constexpr Span visible{Duration::ms(100), longest};
  key("intersections", plan.intersections, Whole{1, 100}, {"How many intersections.", "4"});
  key("approaches", plan.approaches, Whole{2, 16},
      {"Approaches of each intersection; of four, opposite ones are green together.", "3"});
  key("green", plan.green, visible, {"How long a green lasts."});
  key("yellow", plan.yellow, visible, {"How long the yellow after it lasts."});
  key("all_red", plan.all_red, Span{{}, longest}, {"How long all are red before the next green."});
  key("min_green", plan.min_green, UpTo{plan.green},
      {"The least length of a green that is cut short; at most `green`."});
  key("plan", plan.order, kPhaseOrders,
      {"round_robin: the approach that has waited longest is next; demand: the one with most cars, but none waits "
       "longer than two rounds."});
  key("leases", plan.leases, Truth{}, {"false: a green lasts until the lamp gets another command.", "false"});
  key("lamp_drift", load.lamp_drift_ppm, kDriftBound,
      {"The largest error of the lamps' own clocks; each lamp has an error of its own.", "500ppm"});
  key("cars_every", load.cars_every, Span{Duration::ms(10), longest},
      About{"With plan: demand, the time between two reports of waiting cars.", "2s", "1s"}.always_if(
          plan.order == core::PhaseOrder::demand));
};

}  // namespace sim::format
