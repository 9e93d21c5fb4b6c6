// What the search in programs and servers can draw.
#include <catch2/catch.hpp>

#include <span>

#include "sim/scenario/decode.hpp"
#include "sim/scenario/request_rates.hpp"
#include "sim/search/styles/draft.hpp"

namespace {

using core::Duration;

// Of servers whose file has no fault, with all kinds allowed.
std::vector<sim::Scenario> runs_of_servers() {
  const auto moment = [](core::Kind kind, const char* type) {
    return sim::Moments{{{.kind = kind, .plus = {}, .type = type}, 9}};
  };
  sim::ProgramSearch search{std::get<sim::Scenario>(sim::decode(
      "{version: 1, nodes: 3, server: ./s, program: ./p, observe: {leader: leads}, workload: [{test: g-set}]}",
      "t.yaml"))};
  for (std::size_t i = 0; i < sim::kFaultKindNames.size(); ++i) search.kinds.insert(static_cast<sim::FaultKind>(i));
  search.probe = {.messages = moment(core::Kind::recv, "TCP"),
                  .calls = moment(core::Kind::call, "sync"),
                  .start_calls = moment(core::Kind::call, "create")};
  std::vector<sim::Scenario> runs(1'000);
  for (std::size_t i = 0; i < runs.size(); ++i) runs[i] = draw_run(search, i + 1);
  return runs;
}

std::vector<sim::Target> stops_during(const sim::Scenario& run, const sim::Fault& fault) {
  std::vector<sim::Target> stopped;
  const auto* begin = std::get_if<sim::At>(&fault.trigger);
  if (begin == nullptr || !fault.lasts) return stopped;
  for (const sim::Fault& other : run.faults) {
    const auto* at = std::get_if<sim::At>(&other.trigger);
    const auto* stop = std::get_if<sim::Crash>(&other.action);
    if (stop != nullptr && at != nullptr && at->at > begin->at && at->at < begin->at + *fault.lasts)
      stopped.push_back(stop->who);
  }
  return stopped;
}

}  // namespace

TEST_CASE("some search draws each fault of the table") {
  std::set<const sim::FaultType*> drawn;
  for (const sim::Scenario& run : runs_of_servers())
    for (const sim::Fault& fault : run.faults) drawn.insert(&type_of(fault.action));
  for (const sim::FaultType& type : sim::fault_types()) {
    CAPTURE(type.name());
    if (type.has(sim::effect::kUse)) continue;                                 // only the file knows the commands
    if (type.has(sim::effect::kStopInTurn) && !type.has_own_form()) continue;  // the faults of `by` are drawn singly
    const bool is_for_servers =
        type.played_by == sim::PlayedBy::all_nodes || type.played_by == sim::PlayedBy::servers_and_built_in_nodes;
    if (is_for_servers && !type.has(sim::effect::kStart))  // their restarts are drawn as `for`
      CHECK(drawn.contains(&type));
    else
      CHECK(type.drawn);
  }
}

TEST_CASE("a node is away early, briefly and for long, also if it leads") {
  std::map<std::string_view, std::set<std::string>> ways;
  std::int64_t most_requests = 0;
  for (const sim::Scenario& run : runs_of_servers()) {
    most_requests = std::max(most_requests, expected_requests(run.test.value_or(sim::TestLoad{})));
    for (const sim::Fault& fault : run.faults) {
      const auto* at = std::get_if<sim::At>(&fault.trigger);
      if (at == nullptr) continue;
      std::set<std::string>& own = ways[type_of(fault.action).name()];
      if (at->at < Duration::s(1)) own.insert("early");
      if (fault.lasts < Duration::ms(500)) own.insert("brief");
      if (fault.lasts > Duration::s(100)) own.insert("long");
      if (nodes_of(fault.action) == sim::current_leader()) own.insert("leader");
    }
  }
  for (const std::string_view name : {"power_off", "pause", "isolate", "hang"}) {
    CAPTURE(name);
    CHECK(ways[name] == std::set<std::string>{"early", "brief", "long", "leader"});
  }
  CHECK(most_requests > 5'000);
}

TEST_CASE("nodes lose power while all disks hang, and restart while another stays down") {
  std::set<std::string> seen;
  for (const sim::Scenario& run : runs_of_servers()) {
    for (const sim::Fault& fault : run.faults) {
      const std::vector<sim::Target> stopped = stops_during(run, fault);
      const std::string_view name = type_of(fault.action).name();
      if (name == "hang" && nodes_of(fault.action) == sim::everybody() &&
          stopped == std::vector<sim::Target>{sim::everybody()})
        seen.insert("hang");
      if (name == "power_off" && fault.lasts >= Duration::s(16) && stopped.size() > 3) seen.insert("down");
    }
  }
  CHECK(seen == std::set<std::string>{"down", "hang"});
}

TEST_CASE("servers meet the longest absence and the largest flood after 30 cheap runs, and in each hundred") {
  const auto longest_fault = [](const sim::Scenario& run) {
    Duration longest;
    for (const sim::Fault& fault : run.faults) longest = std::max(longest, fault.lasts.value_or(Duration{}));
    return longest;
  };
  const auto requests = [](const sim::Scenario& run) { return expected_requests(run.test.value_or(sim::TestLoad{})); };
  const std::vector<sim::Scenario> runs = runs_of_servers();
  for (const sim::Scenario& run : std::span{runs}.first(30)) {
    CHECK(longest_fault(run) < Duration::s(200));
    CHECK(requests(run) < 4'000);
  }
  for (std::size_t index = 30; index < runs.size(); index += 97) {
    CHECK(longest_fault(runs.at(index)) == Duration::s(400));
    CHECK(requests(runs.at(index + 1)) >= 8'000);
  }
}
