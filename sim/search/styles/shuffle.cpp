#include "sim/search/styles/shuffle.hpp"

#include <algorithm>
#include <numeric>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/settle.hpp"
#include "sim/search/random/swarm.hpp"
#include "sim/search/random/swarm_parts.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"

namespace sim {
namespace {

using Operation = std::vector<Fault>;  // by time; the first is at 0

Duration begin_of(const Fault& fault) {
  const auto* when = std::get_if<When>(&fault.trigger);
  return when != nullptr ? *when->after : std::get<At>(fault.trigger).at;
}

void set_begin(Fault& fault, Duration begin) {
  if (auto* when = std::get_if<When>(&fault.trigger))
    when->after = begin;
  else
    fault.trigger = At{begin};
}

bool has_begin(const Fault& fault) {
  const auto* when = std::get_if<When>(&fault.trigger);
  return when != nullptr ? when->after.has_value() : std::holds_alternative<At>(fault.trigger);
}

// False: no fault of the operation waits for a record.
bool draw_records(Random& random, Operation& operation) {
  bool any = false;
  for (Fault& fault : operation)
    if (auto* when = std::get_if<When>(&fault.trigger)) {
      when->nth = 1 + random.below(when->nth);
      any = true;
    }
  return any;
}

Duration length_of(const Operation& operation) {
  Duration end;
  for (const Fault& fault : operation) end = std::max(end, begin_of(fault) + fault.lasts.value_or(Duration{}));
  return end;
}

// Two of these in a row may be more than a right group survives.
bool needs_calm(const Operation& operation) {
  return std::ranges::any_of(
      operation, [](const Fault& fault) { return has_effect(fault.action, effect::kDamage | effect::kRemove); });
}

std::vector<Operation> operations_of(const Scenario& scenario) {
  std::vector<Fault> faults;  // by time, and else as in the file
  for (const Fault& fault : scenario.faults)
    faults.insert(std::ranges::upper_bound(faults, begin_of(fault), {}, begin_of), fault);
  std::vector<Operation> all;
  Duration begin;
  for (Fault& fault : faults) {
    if (all.empty() || begin_of(fault) >= begin + length_of(all.back()) + scenario.expect.settle)
      all.emplace_back(), begin = begin_of(fault);
    set_begin(fault, begin_of(fault) - begin);
    fault.line = 0;
    all.back().push_back(std::move(fault));
  }
  return all;
}

Operation on_other_nodes(Random& random, Scenario scenario, Operation operation) {
  std::vector<Member> become(scenario.group.size());
  std::iota(become.begin(), become.end(), Member{0});
  for (std::size_t i = become.size(); i > 1; --i) std::swap(become[i - 1], become[random.below(i)]);
  scenario.faults = std::move(operation);
  return renumbered(scenario, become).faults;
}

void shorten(Random& random, Operation& operation) {
  const std::int64_t percent = random.one_in(3) ? 100 : random.between(1, random.one_in(2) ? 100 : 20);
  const auto part = [&](Duration time) { return Duration::ms(time.ns / 1'000'000 * percent / 100); };
  for (Fault& fault : operation) {
    fault.trigger = At{part(begin_of(fault))};
    if (fault.lasts) fault.lasts = std::max(Duration::ms(1), part(*fault.lasts));
  }
}

// The node fails again while it still recovers.
void interrupt_recovery(Random& random, const Scenario& scenario, Operation& operation) {
  const auto is_crash = [](const Fault& fault) { return has_effect(fault.action, effect::kStop); };
  const auto crash = std::ranges::find_if(operation, is_crash);
  if (crash == operation.end()) return;
  const Crash again{nodes_of(crash->action), can_lose_writes(scenario) && random.one_in(2)};
  if (again.who.front().who != Atom::Who::member && again.who.front().who != Atom::Who::all) return;
  const Duration at = length_of(operation) + random.ms(1, std::int64_t{32} << random.below(7));
  operation.push_back({.trigger = At{at}, .action = again, .lasts = random.ms(10, 1'000)});
}

// From the end of one operation to the begin of the next; it may be negative.
Duration draw_gap(Random& random, Duration last_length, Duration settle) {
  if (random.one_in(3)) return settle;
  return random.one_in(2) ? random.span({}, settle / 4) : Duration{} - random.span({}, last_length);
}

}  // namespace

std::string shuffle_problem(const Scenario& scenario) {
  if (!has_clients(scenario)) return "has no `test` in its workload";
  if (!scenario.events.empty()) return "has single requests, which fit only its own order of faults";
  if (scenario.faults.empty()) return "has no faults; write one of each kind that the nodes must survive";
  for (const Fault& fault : scenario.faults) {
    const bool alone = fault.lasts || has_effect(fault.action, effect::kUse | effect::kDamage | effect::kRemove);
    if (!has_begin(fault) || !alone || has_effect(fault.action, effect::kStopInTurn))
      return "has a fault in line " + std::to_string(fault.line) +
             " whose begin or end is not fixed; write it with `at` and `for`, or give its `when` an `after`";
  }
  return "";
}

Scenario shuffle(const Scenario& scenario, std::uint64_t seed) {
  constexpr std::uint64_t kShuffle = 14;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kShuffle})};
  const std::vector<Operation> operations = operations_of(scenario);
  const Duration settle = scenario.expect.settle;
  Scenario out = scenario;
  out.name += "-" + std::to_string(seed);
  out.seed = seed;
  out.faults.clear();
  Duration end = begin_of(std::ranges::min(scenario.faults, {}, begin_of)), last_length;
  bool last_needs_calm = false;
  for (std::int64_t left = random.between(2, 3); left > 0; --left) {
    Operation operation = on_other_nodes(random, scenario, operations[random.below(operations.size())]);
    const bool waits = draw_records(random, operation);
    if (!waits && !needs_calm(operation)) shorten(random, operation);
    if (random.one_in(3)) interrupt_recovery(random, scenario, operation);
    Duration begin = end + random.span({}, settle / 10);
    if (!out.faults.empty())
      begin = begin + (last_needs_calm || needs_calm(operation) ? settle : draw_gap(random, last_length, settle));
    last_length = length_of(operation);
    last_needs_calm = needs_calm(operation);
    end = std::max(end, begin + last_length);
    for (Fault& fault : operation) set_begin(fault, begin + begin_of(fault));
    out.faults.insert(out.faults.end(), operation.begin(), operation.end());
  }
  expect_no_output(out);
  out.expect.overtime = overtime_limit(out.expect);
  out.test->stop = end + settle;
  out.test->stop_writes.reset();
  out.duration = out.test->stop + (scenario.duration - scenario.test->stop);
  draw_races(random, *out.test);
  return out;
}

}  // namespace sim
