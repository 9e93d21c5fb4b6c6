// Random scenarios: every kind of fault occurs, a calm phase follows and is judged, and no invariant is violated.
#include <catch2/catch.hpp>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "core/group/settings.hpp"
#include "sim/scenario/load_rate.hpp"
#include "sim/scenario/settle.hpp"
#include "sim/search/random/swarm.hpp"
#include "sim/search/shrinking/failure.hpp"

namespace {

using Counts = std::map<std::string, std::uint64_t>;

std::string what_of(const sim::Action& action) {
  std::string name(name_of(action));
  if (const auto* disk = std::get_if<sim::DiskFault>(&action)) name += std::to_string(static_cast<int>(disk->what));
  if (const auto* shape = std::get_if<sim::ShapedPartition>(&action))
    name += std::to_string(static_cast<int>(shape->shape));
  if (const auto* cut = std::get_if<sim::Cut>(&action)) name += cut->both ? " both" : " one-way";
  if (const auto* clock = std::get_if<sim::ClockFault>(&action)) name += clock->drift_ppm ? " drift" : " step";
  return name;
}

// What plots are made of, by what tells it from faults that are drawn one by one.
std::string role_of(const sim::Fault& fault) {
  const core::Duration lasts = fault.lasts.value_or(core::Duration::forever());
  const auto* when = std::get_if<sim::When>(&fault.trigger);
  const auto* link = std::get_if<sim::LinkFault>(&fault.action);
  const auto* cut = std::get_if<sim::Cut>(&fault.action);
  const auto* disk = std::get_if<sim::DiskFault>(&fault.action);
  if (link != nullptr && link->patch.latency && link->patch.latency->a >= core::Duration::s(2)) return "late words";
  if (cut != nullptr && when != nullptr && when->kind == core::Kind::order && when->plus == core::Duration{} &&
      cut->from.front().who == sim::Atom::Who::it)
    return "last words";
  if (cut != nullptr && lasts < core::Duration::ms(50)) return when != nullptr ? "blink at a change" : "blink";
  if (disk != nullptr && disk->latency.a > core::Duration::ms(100)) return "slow disk";
  if (std::holds_alternative<sim::Crash>(fault.action) && lasts < core::Duration::ms(50)) return "short death";
  return "";
}

// Counts the roles of faults that strike.
struct Strikes : core::RecordSink {
  void on(const core::Record& record) override {
    if (record.kind == core::Kind::fault) ++counts[role_of(scenario->faults.at(record.number))];
  }
  const sim::Scenario* scenario = nullptr;
  Counts counts;
};

// Of whole scenarios.
std::vector<std::string> traits_of(const sim::Scenario& scenario) {
  std::vector<std::string> traits;
  core::Duration last_load, first_fault = scenario.duration;
  for (const sim::SubmitLoad& load : scenario.workload) {
    if (load.size >= 10'000) traits.emplace_back("bulk");
    last_load = std::max(last_load, load.stop);
  }
  for (const sim::Fault& fault : scenario.faults)
    if (const auto* at = std::get_if<sim::At>(&fault.trigger)) first_fault = std::min(first_fault, at->at);
  if (last_load <= first_fault && scenario.events.empty()) traits.emplace_back("silence");
  std::vector<core::Duration> leaves;
  for (const sim::MembershipChange& change : scenario.membership)
    if (change.kind == sim::MembershipChange::Kind::leave) leaves.push_back(change.at);
  if (leaves.size() > 1 && leaves[1] - leaves[0] < core::Duration::ms(50)) traits.emplace_back("two leave at once");
  return traits;
}

Counts census(std::uint64_t seeds) {
  Counts counts;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const sim::Scenario scenario = sim::swarm(seed);
    ++counts["nodes " + std::to_string(scenario.group.size())];
    ++counts["storage " + std::to_string(static_cast<int>(scenario.group.storage))];
    ++counts["takeover " + std::to_string(static_cast<int>(scenario.group.takeover))];
    ++counts["detector " + std::to_string(static_cast<int>(scenario.group.timing.detector))];
    ++counts["latency " + std::to_string(static_cast<int>(scenario.network.latency.shape))];
    ++counts[scenario.links.empty() ? "equal links" : "other links"];
    ++counts[scenario.membership.empty() ? "nobody moves" : "moves"];
    ++counts[scenario.events.empty() ? "no events" : "events"];
    ++counts["loads " + std::to_string(scenario.workload.size())];
    if (scenario.lights) ++counts[scenario.lights->cars_every == core::Duration{} ? "round robin" : "demand"];
    for (const std::string& trait : traits_of(scenario)) ++counts[trait];
    for (const sim::Fault& fault : scenario.faults) {
      ++counts[what_of(fault.action)];
      ++counts["trigger " + std::to_string(fault.trigger.index())];
      ++counts[fault.lasts ? "ends" : "stays"];
    }
  }
  return counts;
}

const sim::Calm& calm_of(const sim::Scenario& scenario) {
  return std::get<sim::Calm>(scenario.faults.back().action);
}

core::Duration time_of(const sim::Fault& fault) {
  const auto* at = std::get_if<sim::At>(&fault.trigger);
  const auto* every = std::get_if<sim::Every>(&fault.trigger);
  return at != nullptr ? at->at : every != nullptr ? every->until : core::Duration{};
}

}  // namespace

TEST_CASE("every kind of group, network, workload and fault occurs") {
  const Counts counts = census(400);
  for (const char* what : {"nodes 1",     "nodes 2",    "nodes 3",     "nodes 4",    "nodes 5",
                           "nodes 6",     "nodes 7",    "nodes 9",     "storage 0",  "storage 1",
                           "takeover 0",  "takeover 1", "takeover 2",  "detector 0", "detector 1",
                           "latency 0",   "latency 1",  "latency 2",   "latency 3",  "latency 4",
                           "other links", "moves",      "events",      "loads 1",    "loads 3",
                           "crash",       "restart",    "pause",       "isolate",    "partition0",
                           "partition1",  "partition2", "partition3",  "partition",  "cut both",
                           "cut one-way", "link",       "clock drift", "clock step", "disk0",
                           "disk1",       "disk2",      "disk4",       "disk5",      "disk6",
                           "heal",        "calm",       "trigger 0",   "trigger 1",  "trigger 2",
                           "ends",        "stays",      "bulk",        "silence",    "two leave at once",
                           "round robin", "demand"}) {
    CAPTURE(what);
    CHECK(counts.contains(what));
  }
  CHECK(counts.at("calm") == 400);
}

// Beside other faults it can break a correct protocol: scenarios/old-copy-unnoticed.yaml.
TEST_CASE("a disk goes back only where all members return") {
  int found = 0;
  for (std::uint64_t seed = 1; seed <= 2'000; ++seed) {
    const sim::Scenario scenario = sim::swarm(seed);
    if (!sim::has_disk_fault(scenario, sim::DiskFault::What::rollback)) continue;
    ++found;
    for (const sim::Fault& fault : scenario.faults)
      CHECK((std::holds_alternative<sim::Crash>(fault.action) == fault.lasts.has_value()));
  }
  CHECK(found > 10);
}

TEST_CASE("some scenarios have standbys, and some let the nodes check their state") {
  int with_standby = 0;
  int checked = 0;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    const core::Config group = sim::swarm(seed).group;
    with_standby += std::ranges::any_of(group.members, &core::MemberInfo::standby) ? 1 : 0;
    checked += group.check_state ? 1 : 0;
  }
  CHECK((with_standby > 25 && with_standby < 100));
  CHECK((checked > 25 && checked < 100));
}

TEST_CASE("each scenario leaves out some kinds of faults") {
  std::uint64_t without_crash = 0, only_one_kind = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Counts kinds;
    const sim::Scenario scenario = sim::swarm(seed);
    for (const sim::Fault& fault : scenario.faults) ++kinds[what_of(fault.action)];
    without_crash += kinds.contains("crash") ? 0U : 1U;
    only_one_kind += kinds.size() <= 2 ? 1U : 0U;
  }
  CHECK(without_crash > 40);
  CHECK(only_one_kind > 5);
}

TEST_CASE("faults end with calm for a majority, and there is time to settle after it") {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    CAPTURE(seed);
    const sim::Scenario scenario = sim::swarm(seed);
    const core::Duration calm = time_of(scenario.faults.back());
    for (const sim::Fault& fault : scenario.faults) {
      REQUIRE(time_of(fault) <= calm);
      // What should end at the same time would last for ever: after a calm nothing ends.
      if (!std::holds_alternative<sim::When>(fault.trigger))
        REQUIRE(time_of(fault) + fault.lasts.value_or(calm) != calm);
    }
    const sim::Target& who = calm_of(scenario).who;
    REQUIRE((who.front().who == sim::Atom::Who::all || 2 * who.size() > scenario.group.size()));
    const core::Timing& timing = scenario.group.timing;
    const bool outlasted = timing.election_timeout <= std::max(sim::detection_time(timing), core::Duration::s(1));
    const core::Duration settle = outlasted ? sim::default_settle(timing) : sim::shortest_settle(timing);
    const core::Duration waits = scenario.expect.settle - settle;  // for what is still on thin links
    REQUIRE(waits >= core::Duration{});
    REQUIRE(scenario.duration > calm + scenario.expect.settle + timing.election_timeout + timing.hold_timeout);
    const bool may_pile_up =
        scenario.transport == sim::TransportModel::tcp && sim::peak_bits_per_second(scenario.workload) > 100'000;
    if (may_pile_up) continue;
    REQUIRE(waits <= core::Duration::s(30));
    if (scenario.network.bits_per_second >= 100'000'000) REQUIRE(waits < core::Duration::s(1));
    const core::Duration for_clients = core::Duration::s(sim::has_load_clients(scenario) ? 30 : 0);
    REQUIRE(scenario.duration < core::Duration::s(scenario.lights || scenario.dispatch ? 300 : 120) + for_clients);
  }
}

TEST_CASE("random schedules break no invariant, and most are judged after calm") {
  std::uint64_t delivered = 0, crashes = 0, snapshots = 0, leaves = 0, settled = 0, halts = 0;
  constexpr std::uint64_t kSeeds = 200;
  Strikes strikes;
  core::RecordSink* const sinks[] = {&strikes};
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    CAPTURE(seed);
    sim::Outcome outcome;
    const sim::Scenario scenario = sim::swarm(seed);
    strikes.scenario = &scenario;
    const auto failure = sim::try_out(scenario, seed, &outcome, sinks);
    REQUIRE((failure ? failure->signature + ": " + failure->detail : "") == "");
    delivered += outcome.count(core::Kind::deliver);
    crashes += outcome.count(core::Kind::crash);
    snapshots += outcome.count(core::Kind::snapshot);
    leaves += outcome.count(core::Kind::leave);
    settled += outcome.judgement.settled_at_end ? 1U : 0U;
    halts += outcome.judgement.halted ? 1U : 0U;
  }
  // It would pass as well if nothing happened; it did.
  CHECK(delivered > kSeeds * 200);
  CHECK(crashes > kSeeds);
  CHECK(snapshots > 5);
  CHECK(leaves > 20);
  CHECK(settled > kSeeds * 85 / 100);
  CHECK(halts < kSeeds / 10);  // groups of which fewer than a quorum remember
  for (const char* role : {"late words", "last words", "blink", "blink at a change", "slow disk", "short death"}) {
    CAPTURE(role);
    CHECK(strikes.counts[role] > 2);
  }
}

TEST_CASE("small schedules have more faults in a fraction of the events, and break no invariant") {
  std::uint64_t events[2] = {}, faults[2] = {};
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    for (const std::size_t small : {0U, 1U}) {
      CAPTURE(seed, small);
      const sim::Scenario scenario = small == 1 ? sim::small_swarm(seed) : sim::swarm(seed);
      sim::Outcome outcome;
      REQUIRE_FALSE(sim::try_out(scenario, seed, &outcome, {}, {.ends_at_rest_from = sim::time_of_calm(scenario)}));
      events[small] += outcome.events, faults[small] += outcome.count(core::Kind::fault);
    }
  }
  CHECK(events[1] * 4 < events[0]);
  CHECK(faults[1] > faults[0]);
}

TEST_CASE("without a quorum the same schedules break the order") {
  std::uint64_t broken = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    sim::Scenario scenario = sim::swarm(seed);
    scenario.group.quorum = core::Quorum::none;
    if (sim::try_out(scenario, seed)) ++broken;
  }
  CHECK(broken > 10);
}

TEST_CASE("the same seed draws the same scenario, another seed another one") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    CAPTURE(seed);
    const core::Digest once = sim::replay(sim::swarm(seed), seed).digest;
    CHECK(once == sim::replay(sim::swarm(seed), seed).digest);
    CHECK_FALSE(once == sim::replay(sim::swarm(seed + 1000), seed).digest);
  }
}

TEST_CASE("a scenario is varied in its network, workload and faults, and expects only what always holds") {
  sim::Scenario base = sim::swarm(3);
  base.expect.delivered_all = true;
  base.expect.violations = {"bully"};
  std::size_t networks = 0, loads = 0, faults = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    CAPTURE(seed);
    const sim::Scenario varied = sim::vary(base, seed);
    CHECK(varied.seed == seed);
    CHECK(varied.duration == base.duration);
    CHECK_FALSE(varied.expect.delivered_all);
    CHECK(varied.expect.violations.empty());
    CHECK(varied.expect.tolerated == std::vector<std::string>{"missed-fault", "bully"});
    CHECK(varied.expect.settle == base.expect.settle);
    CHECK(core::difference(core::settings_of(varied.group), core::settings_of(base.group)).empty());
    CHECK(std::holds_alternative<sim::Calm>(varied.faults.back().action));
    CHECK(time_of(varied.faults.back()) == time_of(base.faults.back()));
    networks += varied.network == base.network ? 0U : 1U;
    loads += varied.workload.front().interval == base.workload.front().interval ? 0U : 1U;
    faults += varied.faults.size() == base.faults.size() ? 0U : 1U;
    CHECK(sim::replay(varied, seed).digest == sim::replay(sim::vary(base, seed), seed).digest);
  }
  CHECK(networks > 5);
  CHECK(loads > 5);
  CHECK(faults > 5);
}

TEST_CASE("a quarter has emergency dispatch, and most of these must complete all crashes") {
  std::size_t with = 0, completed = 0, away = 0;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    const sim::Scenario scenario = sim::swarm(seed);
    CHECK(scenario.group.apps.of<core::CityPlan>().dispatch.on == scenario.dispatch.has_value());
    if (!scenario.dispatch) continue;
    ++with;
    completed += scenario.expect.completed_all ? 1U : 0U;
    away += scenario.dispatch->away.empty() ? 0U : 1U;
    const auto reports = (scenario.dispatch->stop - scenario.dispatch->start).ns / scenario.dispatch->crash_every.ns;
    CHECK(reports <= 13);
    for (const auto& item : scenario.dispatch->away) {
      const bool known = item.who.starts_with("ambulance") || item.who.starts_with("hospital");
      CHECK(known);
    }
  }
  CHECK(with > 60);
  CHECK(with < 140);
  CHECK(completed > with / 2);
  CHECK(away > with / 6);
}

TEST_CASE("a timer of less than 10 ms gives no negative latency") {
  const sim::Scenario scenario = sim::swarm(880'037'278);
  REQUIRE(scenario.group.timing.answer_timeout < core::Duration::ms(10));
  CHECK(std::get<sim::LinkFault>(scenario.faults.front().action).patch.latency->b > core::Duration{});
}
