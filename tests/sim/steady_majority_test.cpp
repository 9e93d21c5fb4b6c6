// A second opinion on the runs of `fuzz` with a troubled minority. It reads the records, and uses nothing of the judge.
#include <catch2/catch.hpp>
#include <cstdlib>
#include <map>
#include <set>
#include <vector>

#include "sim/run/world/replay.hpp"
#include "sim/search/random/swarm.hpp"

using core::Duration;
using core::Kind;

namespace {

// So rarely, a run meets one of the limits that the page on placement states. The default number of seeds allows none.
constexpr std::uint64_t kSeedsPerLongWait = 10'000;

// The nodes that a fault or a link names.
std::set<core::Member> named_in(const sim::Scenario& scenario) {
  std::set<core::Member> named;
  for (const sim::LinkOverride& link : scenario.links) named.insert({link.from[0].member, link.to[0].member});
  for (const sim::Fault& fault : scenario.faults) {
    if (const auto* link = std::get_if<sim::LinkFault>(&fault.action))
      named.insert({link->from[0].member, link->to[0].member});
    if (const auto* disk = std::get_if<sim::DiskFault>(&fault.action)) named.insert(disk->who[0].member);
  }
  return named;
}

// Of the time before the calm.
struct SecondHalf : core::RecordSink {
  explicit SecondHalf(const sim::Scenario& scenario)
      : troubled{named_in(scenario)}, calm{sim::time_of_calm(scenario).ns} {}

  void on(const core::Record& record) override {
    if (record.at.ns < calm.ns / 2 || record.at >= calm) return;
    if (record.kind == Kind::role && record.role == core::Role::leader) ++terms;
    if (troubled.contains(record.node)) return;
    auto& own = waiting[record.node];
    if (!own.empty()) longest_wait = std::max(longest_wait, record.at - own.begin()->second);
    if (record.kind == Kind::submit) own[record.id.number] = record.at;
    if (record.kind != Kind::ack) return;
    own.erase(own.begin(), own.upper_bound(record.id.number));  // a snapshot decides events without an `ack`
    ++acks;
  }

  std::set<core::Member> troubled;
  core::Instant calm;
  std::map<core::Member, std::map<std::uint64_t, core::Instant>> waiting;
  Duration longest_wait;
  int terms = 0;
  int acks = 0;
};

}  // namespace

TEST_CASE("a healthy majority keeps its leader and is served", "[survey]") {
  const char* const more = std::getenv("MINORITY_SEEDS");
  const std::uint64_t seeds = more != nullptr ? std::stoull(more) : 2'000;
  int acks = 0;
  std::vector<std::uint64_t> with_long_wait;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    if (!sim::has_troubled_minority(seed)) continue;
    const sim::Scenario scenario = sim::swarm(seed);
    if (scenario.group.size() < 3 || sim::time_of_calm(scenario) < Duration::s(12)) continue;
    SecondHalf seen{scenario};
    sim::replay(scenario, seed, std::array<core::RecordSink*, 1>{&seen});
    CAPTURE(seed);
    CHECK(seen.terms <= 2);
    if (seen.longest_wait > Duration::s(10)) with_long_wait.push_back(seed);
    acks += seen.acks;
  }
  CAPTURE(with_long_wait);
  CHECK(with_long_wait.size() <= seeds / kSeedsPerLongWait);
  CHECK(acks > 1'000);
}

TEST_CASE("beside a troubled minority, one node of a large group may submit all events") {
  int single = 0;
  for (std::uint64_t seed = 1; seed <= 1'000; ++seed) {
    if (!sim::has_troubled_minority(seed)) continue;
    const sim::Scenario scenario = sim::swarm(seed);
    for (const sim::SubmitLoad& load : scenario.workload)
      if (scenario.group.size() >= 5 && load.from.size() == 1 && load.from.front().who == sim::Atom::Who::member)
        ++single;
  }
  CHECK(single > 0);
}
