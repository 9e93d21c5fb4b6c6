// Changes a given scenario at random.
#include <algorithm>

#include "sim/run/world/send_limit.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/settle.hpp"
#include "sim/search/random/swarm.hpp"
#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

// `span` times a random percentage between `least` and `most`, but not more than `limit`.
Duration scaled(Random& random, Duration span, std::int64_t least, std::int64_t most, Duration limit) {
  const std::int64_t percent = random.between(least, most);
  return std::min(limit, span / 100 * percent);
}

void vary_network(Random& random, LinkModel& network) {
  if (random.one_in(2)) network.latency = draw_latency(random, Duration::ms(30));
  if (random.one_in(2)) network.loss_ppm = random.ppm(50'000);
  if (random.one_in(2)) network.duplicate_ppm = random.ppm(100'000);
  if (random.one_in(2)) network.reorder_ppm = random.ppm(300'000);
}

void vary_load(Random& random, SubmitLoad& load, Duration end) {
  load.interval = std::max(Duration::ms(1), scaled(random, load.interval, 50, 200, end));
  load.start = scaled(random, load.start, 80, 120, end);
  load.stop = std::max(load.start + Duration::ms(1), load.stop);
  if (load.chain > 1) load.chain = static_cast<std::uint32_t>(random.between(1, 2 * std::int64_t{load.chain}));
}

void vary_workload(Random& random, Scenario& out) {
  for (SubmitLoad& load : out.workload) vary_load(random, load, out.duration);
  const std::int64_t percent = random.between(80, 120);  // the same for all, so that causes stay before effects
  const Duration end = out.test ? out.test->stop - Duration::ms(1) : out.duration;
  for (PlannedEvent& event : out.events) event.at = std::min(end, event.at / 100 * percent);
  if (out.test) out.test->interval = scaled(random, out.test->interval, 50, 200, out.duration);
}

void vary_trigger(Random& random, Trigger& trigger, Duration end) {
  if (auto* at = std::get_if<At>(&trigger)) at->at = scaled(random, at->at, 80, 120, end);
  if (auto* every = std::get_if<Every>(&trigger))
    every->every = std::max(Duration::ms(1), scaled(random, every->every, 50, 200, end));
  if (auto* when = std::get_if<When>(&trigger)) {
    when->nth = 1 + random.below(2 * when->nth);
    if (random.one_in(2)) when->plus = random.ms(0, 100);
  }
}

bool keeps_time(const Action& action) {
  return has_effect(action, effect::kUse | effect::kEndOthers);
}

void vary_fault(Random& random, Fault& fault, Duration ready_by, Duration end) {
  if (keeps_time(fault.action)) return;
  auto* const at = std::get_if<At>(&fault.trigger);
  const Duration earliest = at != nullptr ? std::min(at->at, ready_by) : Duration{};
  vary_trigger(random, fault.trigger, end);
  if (at != nullptr) at->at = std::max(at->at, earliest);
  if (fault.lasts) fault.lasts = std::max(Duration::ms(1), scaled(random, *fault.lasts, 50, 200, end));
}

// The time of the last fault in the file.
Duration last_fault(const Scenario& scenario) {
  Duration last = scenario.duration / 4;
  for (const Fault& fault : scenario.faults) {
    if (const auto* at = std::get_if<At>(&fault.trigger)) last = std::max(last, at->at);
    if (const auto* every = std::get_if<Every>(&fault.trigger)) last = std::max(last, every->until);
  }
  return last;
}

// Adds faults that end by themselves and begin before the last fault of the file. If that is a calm, link faults must
// end before it: it would keep them in force.
void add_faults(Random& random, Scenario& out) {
  Scenario more = out;
  more.faults.clear();
  draw_faults(random, more, Duration::ms(500), std::max(Duration::ms(500), last_fault(out) - Duration::ms(1)));
  for (Fault& fault : more.faults) {
    const bool crash = has_effect(fault.action, effect::kStop);
    if (crash && !fault.lasts) fault.lasts = random.ms(50, 5'000);
    if (fault.lasts) out.faults.insert(out.faults.begin(), std::move(fault));
  }
}

// The expectations that must hold for every variation.
Expect general(const Scenario& scenario) {
  using Leader = Expect::FinalLeader::Who;
  const Expect& given = scenario.expect;
  Expect out;
  out.all_invariants = given.all_invariants;
  out.invariants = given.invariants;
  out.tolerated = given.tolerated;
  out.tolerated.insert(out.tolerated.end(), given.violations.begin(), given.violations.end());
  out.settle = given.settle;
  out.command = given.command;
  out.available_within = given.available_within;
  out.two_leaders_at_most = given.two_leaders_at_most;
  if (node_traits(scenario).have_roles) return out;  // `liveness` and `bully` ask for what follows
  out.overtime = overtime_limit(given);
  out.delivered_all = given.delivered_all;
  if (const auto most = send_limit_of(scenario)) out.at_most = {{core::Kind::send, *most}};
  out.leader_within = given.leader_within;
  if (given.final_leader && given.final_leader->who != Leader::none)
    out.final_leader = {given.final_leader->who == Leader::highest ? Leader::highest : Leader::any};
  return out;
}

}  // namespace

std::vector<std::string> expectations_not_varied(const Scenario& scenario) {
  const Expect &given = scenario.expect, kept = general(scenario);
  std::vector<std::string> keys;
  if (given.final_leader && !kept.final_leader) keys.emplace_back("final_leader");
  if (!given.leader_at.empty()) keys.emplace_back("leader_at");
  if (given.leader_within && !kept.leader_within) keys.emplace_back("leader_within");
  if (given.acked_within) keys.emplace_back("acked_within");
  if (given.leader_changes) keys.emplace_back("leader_changes");
  if (given.suspected_within) keys.emplace_back("suspected_within");
  if (given.false_suspicions) keys.emplace_back("false_suspicions");
  if (!given.sent_at_most.empty()) keys.emplace_back("sent_at_most");
  if ((given.delivered_all && !kept.delivered_all) || !given.delivered.empty()) keys.emplace_back("delivered");
  if (given.completed_all) keys.emplace_back("completed");
  if (!given.at_least.empty()) keys.emplace_back("at_least");
  if (given.at_most != kept.at_most) keys.emplace_back("at_most");
  if (!given.order.empty()) keys.emplace_back("order");
  if (!given.judged.empty()) keys.emplace_back("judged");
  return keys;
}

bool expect_no_output(Scenario& scenario) {
  bool any = false;
  for (Fault& fault : scenario.faults)
    if (auto* run = std::get_if<RunCommand>(&fault.action); run != nullptr && !run->prints.empty()) {
      run->prints.clear();
      any = true;
    }
  return any;
}

void draw_races(Random& random, TestLoad& test) {
  if (random.one_in(2)) return;
  test.burst = static_cast<std::uint32_t>(random.between(2, 4));
  if (test.threads != ThreadSwitches{} || test.in_process) return;
  test.threads.share_ppm = random.pick(std::array{20'000U, 50'000U, 200'000U});
  test.threads.stall = Duration::ms(random.pick(std::array{1, 10}));
  test.threads.from = test.ready_by;  // else the setup would last into the faults
}

Scenario with_general_expectations(Scenario scenario) {
  scenario.expect = general(scenario);
  expect_no_output(scenario);
  return scenario;
}

Scenario vary(const Scenario& scenario, std::uint64_t seed) {
  constexpr std::uint64_t kVariation = 1;
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kVariation})};
  Scenario out = with_general_expectations(scenario);
  out.name += "-" + std::to_string(seed);
  out.seed = seed;
  if (std::ranges::count(out.expect.tolerated, kMissedFault) == 0) out.expect.tolerated.emplace_back(kMissedFault);
  if (random.one_in(2)) vary_network(random, out.network);
  if (!node_traits(scenario).tolerate_duplicates) out.network.duplicate_ppm = scenario.network.duplicate_ppm;
  if (random.one_in(2)) vary_workload(random, out);
  if (random.one_in(4))
    std::erase_if(out.faults, [&](const Fault& f) { return !keeps_time(f.action) && random.one_in(3); });
  if (!random.one_in(4))
    for (Fault& fault : out.faults) vary_fault(random, fault, out.test ? out.test->ready_by : Duration{}, out.duration);
  if (!node_traits(scenario).serve_requests && random.one_in(2)) add_faults(random, out);
  limit_clock_drift(out);
  if (node_traits(out).serve_requests) end_in_test(out);
  if (has_clients(out)) draw_races(random, *out.test);
  return out;
}

}  // namespace sim
