// Faults of programs at the moments that matter. What a message means is not known here. But a rare one marks a change,
// such as a new leader or a new promise, and what a node does just then is what tests with random times hardly reach.
#include <algorithm>
#include <array>

#include "sim/hunt/swarm_parts.hpp"
#include "sim/scenario/mean_latency.hpp"

namespace sim {
namespace {

constexpr Duration kBlink = Duration::ms(20);  // a crash that is over before the others notice

Target struck_node() {
  return {{.who = Atom::Who::it}};
}

// The first record of a type, which is the likelier the rarer it is.
When draw_message(Random& random, const ProgramTraits& traits, core::Kind kind) {
  constexpr std::uint64_t kRarest = 1'000'000;
  const auto weight = [](const auto& type) { return 1 + kRarest / (2 + type.second); };
  std::uint64_t total = 0;
  for (const auto& type : traits.messages) total += weight(type);
  auto type = traits.messages.begin();
  for (std::uint64_t ticket = random.below(total); ticket >= weight(*type); ++type) ticket -= weight(*type);
  return {.kind = kind, .plus = {}, .type = type->first};
}

Duration up_to(Random& random, Duration most) {
  return Duration::us(random.between(0, most.ns / 1'000));
}

// Within the sync that the record may have caused, or after up to a few round trips.
Duration draw_delay(Random& random, const Scenario& scenario) {
  if (scenario.disk_latency && random.one_in(2)) return up_to(random, mean_of(*scenario.disk_latency) * 2);
  return random.one_in(2) ? Duration{} : up_to(random, mean_of(scenario.network.latency) * 8);
}

}  // namespace

// As soon as one node is cut off, the one before is back. So each gets a little done, and leaves it unfinished.
void draw_chase(Random& random, const ProgramTraits& traits, Scenario& out) {
  When when = draw_message(random, traits, random.one_in(4) ? core::Kind::send : core::Kind::recv);
  const Duration latency = mean_of(out.network.latency);
  const bool at_once = random.one_in(3);
  for (std::int64_t left = random.between(4, 8); left > 0; --left, ++when.nth) {
    when.plus = at_once ? Duration{} : latency * 3 + up_to(random, latency * 6);
    out.faults.push_back({.trigger = when, .action = HealAll{}, .lasts = {}});
    out.faults.push_back({.trigger = when, .action = Isolate{struck_node()}, .lasts = traits.timeout * 4});
  }
}

void draw_aimed_crashes(Random& random, const ProgramTraits& traits, Scenario& out, bool power_off) {
  When when = draw_message(random, traits, random.one_in(4) ? core::Kind::recv : core::Kind::send);
  const auto usual = static_cast<std::int64_t>(traits.messages.at(when.type));
  for (std::int64_t left = random.between(2, 4); left > 0; --left) {
    when.plus = draw_delay(random, out);
    out.faults.push_back({.trigger = when, .action = Crash{struck_node(), power_off}, .lasts = kBlink});
    when.nth += static_cast<std::uint64_t>(random.between(1, 1 + usual / 4));
  }
}

void strike_program(Random& random, Scenario& scenario, When when, Duration left, Duration timeout) {
  when.plus = std::min(draw_delay(random, scenario), left / 2);
  Fault fault{.trigger = when, .action = Isolate{struck_node()}, .lasts = random.span(timeout, timeout * 3)};
  if (has_crash(scenario) && random.one_in(2)) {
    const bool power_off = can_lose_writes(scenario) && random.one_in(2);
    fault.action = Crash{random.one_in(4) ? Target{{.who = Atom::Who::all}} : struck_node(), power_off};
    if (!random.one_in(4)) fault.lasts = kBlink;
  } else if (scenario.group.size() < 2 || random.one_in(4)) {
    fault.action = Pause{struck_node()};
    fault.lasts = std::min(*fault.lasts, Duration::s(4));  // a node that has just started has 10 s to answer
  }
  fault.lasts = std::max(Duration::ms(1), std::min(*fault.lasts, left / 2));
  scenario.faults.push_back(std::move(fault));
}

void draw_races(Random& random, TestLoad& test) {
  if (random.one_in(2)) return;
  test.burst = static_cast<std::uint32_t>(random.between(2, 4));
  if (test.threads != ThreadSwitches{}) return;
  test.threads.share_ppm = random.pick(std::array{20'000U, 50'000U, 200'000U});
  test.threads.stall = Duration::ms(random.pick(std::array{1, 10}));
}

}  // namespace sim
