// What a campaign that learns needs: scenarios near a given one.
#include "sim/scenario/faults.hpp"
#include "sim/search/random/swarm.hpp"
#include "sim/search/random/swarm_parts.hpp"

namespace sim {

// New faults come last in the list, since each fault has the random stream of its index.
Scenario strike_at(Scenario scenario, const RecordPlace& place, std::uint64_t seed) {
  constexpr std::uint64_t kStrike = 12;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kStrike})};
  When when{.kind = place.kind, .nth = place.nth, .plus = {}, .type = place.type};
  for (std::int64_t left = random.between(1, 3); left > 0; --left) {
    if (random.one_in(2)) when.plus = when.plus + random.ms(0, std::int64_t{2} << random.below(11));
    const bool pattern = scenario.group.size() > 1 && random.one_in(2);
    pattern ? draw_pattern_when(random, scenario, when) : draw_fault_when(random, scenario, when);
  }
  limit_clock_drift(scenario);
  return scenario;
}

Duration time_of_calm(const Scenario& scenario) {
  for (const Fault& fault : scenario.faults)
    if (const auto* at = std::get_if<At>(&fault.trigger); at != nullptr && has_effect(fault.action, effect::kCalm))
      return at->at;
  return scenario.test ? scenario.test->stop : scenario.duration;
}

}  // namespace sim
