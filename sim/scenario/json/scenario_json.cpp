#include "sim/scenario/json/scenario_json.hpp"

#include "sim/scenario/format_expect.hpp"
#include "sim/scenario/format_group.hpp"
#include "sim/scenario/format_network.hpp"
#include "sim/scenario/format_nodes.hpp"
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/format_workload.hpp"
#include "sim/scenario/json/key_writer.hpp"
#include "sim/scenario/json/servers_json.hpp"
#include "sim/text/json.hpp"

namespace tools {
namespace {

Json timing(const core::Timing& timing) {
  return keys_json({}, [&](auto&& key) { sim::format::timing_keys(timing, key); });
}

Json nodes(const sim::Scenario& scenario) {
  Json list = Json::array();
  for (const core::MemberInfo& member : scenario.group.members)
    list.push_back(keys_json({}, [&](auto&& key) { sim::format::node_keys(member, key); }));
  for (const auto& [member, own] : scenario.own_settings) list[member]["timing"] = timing(own.timing);
  return list;
}

Json network(const sim::Scenario& scenario) {
  Json links = Json::array();
  for (const sim::LinkOverride& link : scenario.links) {
    links.push_back(keys_json(scenario.group, [&](auto&& key) { sim::format::changed_link_keys(link, key); }));
  }
  const Json standard = keys_json({}, [&](auto&& key) { sim::format::link_keys(scenario.network, key); });
  return {{"default", standard}, {"links", std::move(links)}};
}

Json disk(const sim::Scenario& scenario) {
  Json json{{"latency", scenario.disk_latency ? latency_json(*scenario.disk_latency) : Json("0s")}};
  if (scenario.disk_model == sim::DiskModel::ext4) json["model"] = "ext4";
  return json;
}

// Without `stop`, a load ends `settle` before the run. If it has not started by then, it does nothing; only a file
// without `stop` can say that.
Json without_empty_span(Json item, const auto& load, const sim::Scenario& scenario) {
  if (load.stop <= load.start && scenario.duration - scenario.expect.settle <= load.start) item.erase("stop");
  return item;
}

Json workload(const sim::Scenario& scenario) {
  Json list = Json::array();
  for (const sim::SubmitLoad& load : scenario.workload) {
    Json item = keys_json(scenario.group, [&](auto&& key) { sim::format::submit_keys(load, key); });
    list.push_back(without_empty_span(std::move(item), load, scenario));
  }
  if (const auto& test = scenario.test; has_clients(scenario)) {
    Json item = keys_json({}, [&](auto&& key) { sim::format::test_keys(*test, key); });
    list.push_back(without_empty_span(std::move(item), *test, scenario));
  }
  if (const auto& dispatch = scenario.dispatch)
    list.push_back({{"dispatch", without_empty_span(dispatch_json(*dispatch, scenario.group), *dispatch, scenario)}});
  for (const sim::MembershipChange& item : scenario.membership)
    list.push_back(
        {{item.kind == sim::MembershipChange::Kind::join ? "join" : "leave", target_json(item.who, scenario.group)},
         {"at", sim::show(item.at)}});
  for (const sim::PlannedEvent& event : scenario.events) list.push_back(event_json(event, scenario));
  if (scenario.lights)
    list.push_back({{"lights", lights_json(*scenario.lights, scenario.group.apps.of<core::CityPlan>().lights)}});
  return list;
}

Json messages(const sim::Scenario& scenario) {
  Json list = Json::array();
  for (const sim::MessageFate& fate : scenario.messages) list.push_back(message_json(fate, scenario.group));
  return list;
}

Json steps(const sim::Scenario& scenario) {
  Json list = Json::array();
  for (const sim::PlannedStep& step : scenario.steps) list.push_back(step_json(step, scenario.group));
  return list;
}

Json final_leader(const sim::Expect::FinalLeader& leader, const core::Config& group) {
  const bool named = leader.who == sim::Expect::FinalLeader::Who::member;
  return named ? Json(group.members.at(leader.member).name) : word_of(leader.who, sim::format::kLeaderWords);
}

Json expect(const sim::Scenario& scenario) {
  const sim::Expect& expect = scenario.expect;
  const core::Config& group = scenario.group;
  Json json;
  json["invariants"] = expect.all_invariants ? Json("all") : Json(expect.invariants);
  json["violations"] = expect.violations;
  json["tolerated"] = expect.tolerated;
  sim::format::expect_keys(expect, KeyWriter{json, group});
  if (expect.final_leader) json["final_leader"] = final_leader(*expect.final_leader, group);
  for (const sim::Expect::LeaderAt& wanted : expect.leader_at)
    json["leader_at"][sim::show(wanted.at)] = final_leader(wanted.leader, group);
  for (const auto& [kind, least] : expect.at_least) json["at_least"][std::string(core::name_of(kind))] = least;
  for (const auto& [kind, most] : expect.at_most) json["at_most"][std::string(core::name_of(kind))] = most;
  for (const std::uint32_t event : expect.order) json["order"].push_back(scenario.events.at(event).name);
  return json;
}

Json what_happens(const sim::Scenario& scenario) {
  Json faults = Json::array();
  for (const sim::Fault& fault : scenario.faults) faults.push_back(fault_json(fault, scenario.group));
  Json json{{"network", network(scenario)}};
  if (scenario.group.storage == core::Storage::durable) json["disk"] = disk(scenario);
  json.update(Json{{"workload", workload(scenario)}, {"messages", messages(scenario)}, {"faults", std::move(faults)}});
  return json;
}

}  // namespace

Json scenario_json(const sim::Scenario& scenario) {
  Json json{{"version", 1}};
  sim::format::head_keys(scenario, KeyWriter{json, scenario.group});
  if (!scenario.steps.empty()) json.erase("duration");  // it follows from the steps
  json["nodes"] = nodes(scenario);
  if (scenario.test && scenario.test->program.size() == 1) json["program"] = scenario.test->program.front();
  if (scenario.test && scenario.test->program.size() > 1) json["program"] = scenario.test->program;
  if (scenario.test && (scenario.test->program_seed != 0 || scenario.test->no_program_seed))
    json["program_seed"] = scenario.test->program_seed;
  if (scenario.test && !scenario.test->date.empty()) json["date"] = scenario.test->date;
  if (scenario.test && scenario.test->threads != sim::ThreadSwitches{})
    json["threads"] =
        keys_json(scenario.group, [&](auto&& key) { sim::format::thread_keys(scenario.test->threads, key); });
  json["group"] = keys_json({}, [&](auto&& key) { sim::format::group_keys(scenario.group, key); });
  json["timing"] = timing(scenario.group.timing);
  if (scenario.steps.empty())
    json.update(what_happens(scenario));
  else
    json["steps"] = steps(scenario);
  json["expect"] = expect(scenario);
  if (scenario.servers) add_servers_json(*scenario.servers, json);
  return json;
}

std::variant<sim::Scenario, std::vector<sim::Problem>> scenario_of_json(Json json, const std::string& file) {
  // A file says nothing rather than this.
  if (json.is_object() && json.value("description", Json()) == "") json.erase("description");
  return sim::decode(json_text(json), file);
}

}  // namespace tools
