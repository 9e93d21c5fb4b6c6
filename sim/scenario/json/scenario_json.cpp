#include "sim/scenario/json/scenario_json.hpp"

#include "sim/base/text/json.hpp"
#include "sim/scenario/format_expect.hpp"
#include "sim/scenario/format_group.hpp"
#include "sim/scenario/format_network.hpp"
#include "sim/scenario/format_nodes.hpp"
#include "sim/scenario/format_servers.hpp"
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/format_workload.hpp"
#include "sim/scenario/json/key_writer.hpp"
#include "sim/scenario/json/servers_json.hpp"
#include "sim/scenario/load_end.hpp"

namespace tools {
namespace {

namespace format = sim::format;

Json list_of(const auto& items, const auto& json_of) {
  Json list = Json::array();
  for (const auto& item : items) list.push_back(json_of(item));
  return list;
}

Json nodes(const KeyWriter& write) {
  const core::Config& group = write.scenario.group;
  Json list = Json::array();
  for (const core::MemberInfo& member : group.members)
    list.push_back(write.keys(format::node_keys, member, sim::numbered_member(list.size())));
  for (const auto& [member, own] : write.scenario.own_settings)
    if (Json timing = write.keys(format::timing_keys, own.timing, group.timing); !timing.empty())
      list[member]["timing"] = std::move(timing);
  return list;
}

Json network(const KeyWriter& write) {
  const auto link = [&](const sim::LinkOverride& one) { return write.keys(format::changed_link_keys, one); };
  Json json = write.keys(format::network_keys, write.scenario);
  json["default"] = write.keys(format::link_keys, write.scenario.network);
  for (const auto& [name, nodes] : write.scenario.regions) json["regions"][name] = target_json(nodes, write.scenario);
  json["links"] = list_of(write.scenario.links, link);
  return json;
}

Json disk(const KeyWriter& write) {
  Json json = write.with_defaults ? Json{{"latency", "0s"}} : Json::object();
  json.update(write.keys(format::disk_keys, write.scenario));
  return json;
}

// `stop` is always written: its default depends on the faults, and on whether the file is a saved failure.
template <class Load>
Load default_load() {
  Load standard;
  standard.stop = core::Duration::forever();
  return standard;
}

// If it has not started by then, it does nothing; only a file without `stop` can say that.
Json without_empty_span(Json item, const auto& load, const sim::Scenario& scenario) {
  if (load.stop <= load.start && scenario.duration - scenario.expect.settle <= load.start) item.erase("stop");
  return item;
}

Json test(const sim::TestLoad& load, const KeyWriter& write) {
  sim::TestLoad standard;
  const sim::LoadEnd end = sim::default_load_end(write.scenario);
  // Without `expect.overtime`, the heading of a saved failure would change the default.
  const bool has_default = end.late_faults == core::Duration{} && write.scenario.expect.overtime;
  standard.stop = has_default ? end.stop(load.start) : core::Duration::forever();
  return without_empty_span(write.keys(format::test_keys, load, standard), load, write.scenario);
}

Json dispatch(const sim::DispatchLoad& load, const core::DispatchPlan& plan, const KeyWriter& write) {
  Json json = write.keys(format::dispatch_keys, std::pair{load, plan}, {default_load<sim::DispatchLoad>(), {}});
  if (write.with_defaults || !load.away.empty())
    json["away"] = list_of(load.away, [&](const auto& away) { return write.keys(format::away_keys, away); });
  return without_empty_span(std::move(json), load, write.scenario);
}

Json event(const sim::PlannedEvent& planned, const KeyWriter& write) {
  if (!planned.request.empty()) return write.keys(format::request_keys, planned);
  Json json = write.keys(format::event_keys, planned);
  if (write.with_defaults) json["after"] = Json::array();
  KeyWriter::put(json, "after", write.json(planned.after, format::Events{}));
  return json;
}

Json lights(const sim::LightsLoad& load, const core::LightsPlan& plan, const KeyWriter& write) {
  core::LightsPlan standard = format::default_lights_plan();
  standard.min_green = std::min(standard.min_green, plan.green);
  return write.keys(format::lights_keys, std::pair{load, plan}, {{}, standard});
}

Json workload(const KeyWriter& write) {
  const sim::Scenario& scenario = write.scenario;
  const core::CityPlan& city = scenario.group.apps.of<core::CityPlan>();
  Json list = list_of(scenario.workload, [&](const sim::SubmitLoad& load) {
    return without_empty_span(write.keys(format::submit_keys, load, default_load<sim::SubmitLoad>()), load, scenario);
  });
  if (has_clients(scenario)) list.push_back(test(*scenario.test, write));
  if (scenario.dispatch) list.push_back({{"dispatch", dispatch(*scenario.dispatch, city.dispatch, write)}});
  for (const sim::MembershipChange& item : scenario.membership)
    list.push_back(
        {{item.kind == sim::MembershipChange::Kind::join ? "join" : "leave", target_json(item.who, scenario)},
         {"at", sim::show(item.at)}});
  for (const sim::PlannedEvent& planned : scenario.events) list.push_back(event(planned, write));
  if (scenario.lights) list.push_back({{"lights", lights(*scenario.lights, city.lights, write)}});
  return list;
}

Json expect(const KeyWriter& write) {
  const sim::Expect& expect = write.scenario.expect;
  Json json = Json::object();
  if (write.with_defaults || !expect.all_invariants)
    json["invariants"] = expect.all_invariants ? Json("all") : Json(expect.invariants);
  sim::Expect standard = format::default_expect(write.scenario.group.timing);
  // Without `settle` in the file, a test would get another default `stop`. So it is written, whatever its value.
  if (standard.settle != sim::shortest_settle(write.scenario.group.timing)) standard.settle = core::Duration::forever();
  json.update(write.keys(format::expect_keys, expect, standard));
  if (!expect.command.empty()) json["command"] = expect.command;
  return json;
}

// A saved file has no implied patterns, since its program may change.
Json observe_json(sim::Observe observe, const KeyWriter& write) {
  if (observe.implied_roles && !write.with_defaults) observe.leader = observe.follower = "";
  if (observe.implied_suspicions && !write.with_defaults) observe.suspect = observe.trust = "";
  Json json = write.keys(format::kObserveKeys, observe);
  for (const sim::Observe::Exclusive& state : observe.exclusive)
    json["exclusive"][state.name] = write.keys(format::kExclusiveKeys, state);
  return json;
}

void add_programs(const sim::TestLoad& load, const KeyWriter& write, Json& json) {
  if (load.program.size() == 1) json["program"] = load.program.front();
  if (load.program.size() > 1) json["program"] = load.program;
  if (load.program_seed != 0 || load.no_program_seed) json["program_seed"] = load.program_seed;
  if (!load.date.empty()) json["date"] = load.date;
  if (load.threads != sim::ThreadSwitches{}) json["threads"] = write.keys(format::thread_keys, load.threads);
}

void add_what_happens(const KeyWriter& write, Json& json) {
  const sim::Scenario& scenario = write.scenario;
  json["network"] = network(write);
  if (scenario.group.storage == core::Storage::durable) json["disk"] = disk(write);
  json["workload"] = workload(write);
  json["messages"] = list_of(scenario.messages, [&](const auto& fate) { return message_json(fate, scenario); });
  json["faults"] = list_of(scenario.faults, [&](const sim::Fault& fault) { return fault_json(fault, write); });
}

Json whole_file(const KeyWriter& write) {
  const sim::Scenario& scenario = write.scenario;
  Json json{{"version", 1}};
  json.update(write.keys(format::head_keys, scenario));
  json["nodes"] = nodes(write);
  if (scenario.test) add_programs(*scenario.test, write, json);
  json["group"] = write.keys(format::group_keys, scenario.group);
  json["timing"] = write.keys(format::timing_keys, scenario.group.timing);
  if (scenario.steps.empty())
    add_what_happens(write, json);
  else
    json["steps"] = list_of(scenario.steps, [&](const auto& step) { return step_json(step, scenario); });
  json["expect"] = expect(write);
  if (scenario.servers) add_servers_json(*scenario.servers, write, json);
  if (Json observe = observe_json(scenario.observe, write); !observe.empty()) json["observe"] = std::move(observe);
  return json;
}

}  // namespace

Json scenario_json(const sim::Scenario& scenario) {
  return whole_file({scenario});
}

Json scenario_json_without_defaults(const sim::Scenario& scenario) {
  return whole_file({.scenario = scenario, .with_defaults = false});
}

std::variant<sim::Scenario, std::vector<sim::Problem>> scenario_of_json(Json json, const std::string& file) {
  // A file says nothing rather than this.
  if (json.is_object() && json.value("description", Json()) == "") json.erase("description");
  // The loads of older traces had no clients, and did not say so.
  if (json.is_object() && json.value("workload", Json()).is_array())
    for (Json& item : json["workload"])
      if (item.contains("submit") && !item.contains("clients")) item["clients"] = 0;
  return sim::decode(json_text(json), file);
}

}  // namespace tools
