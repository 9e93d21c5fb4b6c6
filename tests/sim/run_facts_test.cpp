// The facts that the records give, held against what is in force in the simulator.
#include <catch2/catch.hpp>

#include <set>

#include "sim/judge/facts/run_facts.hpp"
#include "sim/run/world/world.hpp"
#include "tests/sim/world_support.hpp"

namespace {

using core::Duration;
using core::Instant;
using core::Member;
using sim::FaultSpan;
using sim::Members;
namespace effect = sim::effect;

constexpr Member kNodes = 4;

class DrawnFaults {
 public:
  explicit DrawnFaults(std::uint64_t seed) : rng_{seed} {}

  sim::Scenario scenario() {
    sim::Scenario drawn = world_test::scenario_of(kNodes, Duration::s(14));
    for (std::uint64_t left = 2 + rng_.below(9); left > 0; --left) drawn.faults.push_back(fault(action()));
    const sim::Calm calm{rng_.below(3) == 0 ? world_test::who(sim::Atom::Who::all) : some_nodes()};
    if (rng_.below(2) == 0) drawn.faults.push_back(world_test::at(time(12), calm));
    return drawn;
  }

 private:
  // Few different times, so that faults often begin and end together.
  Duration time(std::uint64_t most_s) {
    return Duration::ms(500) * static_cast<std::int64_t>(1 + rng_.below(most_s * 2));
  }
  sim::Target node() { return world_test::named({static_cast<Member>(rng_.below(kNodes))}); }

  sim::Target some_nodes() {
    const std::uint64_t bits = 1 + rng_.below((1U << kNodes) - 1);
    sim::Target nodes;
    for (Member member = 0; member < kNodes; ++member)
      if ((bits >> member & 1U) != 0) nodes.push_back({sim::Atom::Who::member, member});
    return nodes;
  }

  sim::Action action() {
    const sim::Latency latency{sim::Latency::Shape::fixed, time(2) / 50, {}};
    const std::vector<sim::Action> all{
        sim::Crash{some_nodes()},
        sim::Crash{.who = node(), .power_off = true},
        sim::Crash{.who = node(), .orderly = true},
        sim::RollingRestart{some_nodes(), Duration::s(1)},
        sim::Restart{some_nodes()},
        sim::Pause{some_nodes()},
        sim::Isolate{node()},
        sim::Partition{{world_test::named({0}), world_test::named({1, 2})}},
        sim::Cut{node(), some_nodes()},
        sim::LinkFault{some_nodes(), some_nodes(), {latency, {}, {}, {}, {}}},
        sim::ClockFault{some_nodes(), static_cast<std::int32_t>(1 + rng_.below(999)), {}},
        sim::DiskFault{sim::DiskFault::What::hang, some_nodes()},
        sim::DiskFault{sim::DiskFault::What::slow, some_nodes(), latency},
        sim::HealAll{}};
    return all[rng_.below(all.size())];
  }

  sim::Fault fault(sim::Action action) {
    sim::Fault drawn = world_test::at(time(10), std::move(action));
    const bool is_rolling = has_effect(drawn.action, effect::kStopInTurn);
    if (is_rolling || (can_end(drawn.action) && rng_.below(3) != 0)) drawn.lasts = time(5);
    if (!is_rolling && rng_.below(4) == 0) drawn.trigger = sim::Every{time(3), time(3), Duration::s(10)};
    return drawn;
  }

  core::Rng rng_;
};

// Of a fault that closes links.
sim::Links links_of(const FaultSpan& span) {
  if (std::holds_alternative<sim::Isolate>(span.fault->action)) return sim::closed_by_isolating(kNodes, span.nodes);
  if (std::holds_alternative<sim::Cut>(span.fault->action))
    return sim::links_between(span.senders, span.receivers, false);
  return sim::closed_by_groups(kNodes, {{0}, {1, 2}});
}

// It compares whenever a node sends its first message of an instant: no fault is half done then.
class Comparison final : public core::RecordSink {
 public:
  explicit Comparison(const sim::Scenario& scenario) : facts{scenario} {}

  void on(const core::Record& record) override {
    facts.on(record);
    if (sim::type_of(record).has(effect::kCalm)) calm_ = record.more->nodes;
    if (record.kind != core::Kind::send || std::exchange(compared_at_, record.at) == record.at) return;
    INFO("at " << record.at.ns);
    for (Member node = 0; node < kNodes; ++node) compare_node(node);
    compare_links();
    for (const FaultSpan* span : facts.faults.in_force()) REQUIRE(span->due >= record.at);
  }

  sim::RunFacts facts;
  sim::World* world = nullptr;

 private:
  [[nodiscard]] bool is_in_force(Member node, sim::FaultEffects effects) const {
    return std::ranges::any_of(facts.faults.in_force(), [&](const FaultSpan* span) {
      return span->type->has(effects) && std::ranges::count(span->nodes_in_force(), node) > 0;
    });
  }

  void compare_node(Member node) const {
    const sim::SimulatedHost& host = world->host(node);
    const bool is_down = host.status.state == sim::ProcessState::down;
    const bool is_paused = host.status.state == sim::ProcessState::paused;
    const bool is_told_to_stop = host.kill_event != 0;
    INFO("node " << node);
    REQUIRE(facts.nodes.state(node) == (is_down     ? sim::NodeState::down
                                        : is_paused ? sim::NodeState::paused
                                                    : sim::NodeState::running));
    REQUIRE(facts.terms.epoch_of(node) == (is_down ? 0 : host.status.leads));
    REQUIRE(is_in_force(node, effect::kStop | effect::kStopInTurn) == (is_down || is_told_to_stop));
    REQUIRE(is_in_force(node, effect::kPause) == is_paused);
    REQUIRE(is_in_force(node, effect::kDelaySyncs) == (host.disk.hangs() || host.disk.slow()));
    REQUIRE(is_in_force(node, effect::kClock) == (host.clock.drift_ppm() != 0));
    REQUIRE(facts.conditions.drift_ppm(node) == host.clock.drift_ppm());
    REQUIRE(facts.nodes.hangs(node) == host.disk.hangs());
  }

  void compare_links() const {
    const auto is_calm = [&](core::Link link) {
      return std::ranges::count(calm_, link.from) > 0 && std::ranges::count(calm_, link.to) > 0;
    };
    sim::Network& network = world->network();
    std::set<core::Link> closed;
    for (const FaultSpan* span : facts.faults.in_force()) {
      if (!span->type->has(effect::kCloseLinks)) continue;
      sim::Links own = links_of(*span);
      std::erase_if(own, is_calm);
      REQUIRE_FALSE(own.empty());
      closed.insert(own.begin(), own.end());
    }
    REQUIRE(std::ranges::equal(closed, network.closed()));
    bool any_slow = false;
    for (Member a = 0; a < kNodes; ++a) {
      for (Member b = 0; b < a; ++b) {
        const Duration round_trip = network.usual_latency(a, b) + network.usual_latency(b, a);
        REQUIRE(facts.conditions.between(a, b).round_trip == round_trip);
        any_slow = any_slow || round_trip != Duration::ms(4);
      }
    }
    REQUIRE(facts.faults.any_in_force(effect::kDegradeLinks) == any_slow);
  }

  Members calm_;
  Instant compared_at_ = Instant::never();
};

}  // namespace

TEST_CASE("the spans of faults and nodes are those of the simulator, however a fault ends") {
  using enum FaultSpan::End;
  std::set<std::pair<std::string, FaultSpan::End>> seen;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    INFO("seed " << seed);
    const sim::Scenario scenario = DrawnFaults{seed}.scenario();
    Comparison comparison{scenario};
    const std::array<core::RecordSink*, 1> sinks{&comparison};
    sim::World world{scenario, seed, sinks, nullptr};
    comparison.world = &world;
    world.run();
    for (const FaultSpan& span : comparison.facts.faults.all()) {
      seen.emplace(span.type->key, span.ended_by);
      if (span.ended_by == its_time) REQUIRE(span.length() == span.fault->lasts);
    }
  }
  for (const char* key : {"pause", "isolate", "partition", "cut", "link", "clock", "disk"})
    for (const FaultSpan::End end : {not_yet, its_time, heal, calm}) CHECK(seen.contains({key, end}));
  for (const char* key : {"crash", "power_off", "terminate", "rolling_restart"}) {
    for (const FaultSpan::End end : {not_yet, its_time, node, calm}) CHECK(seen.contains({key, end}));
    CHECK_FALSE(seen.contains({key, heal}));
  }
  CHECK(seen.contains({"pause", node}));
}
