// New members in the places of removed ones.
#include "sim/search/random/swarm_parts.hpp"

namespace sim {

Member draw_replacements(std::uint64_t seed, Scenario& scenario, Duration end) {
  constexpr std::uint64_t kReplacements = 13;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kReplacements})};
  if (!random.one_in(8) || scenario.group.size() < 3 || !scenario.membership.empty()) return core::kNobody;
  const auto member = static_cast<Member>(random.below(scenario.group.size()));
  const Target who{{.who = Atom::Who::member, .member = member}};
  const auto add = [&](Duration time, Action action) {
    scenario.faults.push_back({.trigger = At{time}, .action = std::move(action), .lasts = {}});
  };
  Duration at = random.ms(1'500, 4'000);
  for (std::int64_t left = random.between(1, 3); left > 0; --left) {
    const Duration removed = at + random.ms(0, 1'000), back = removed + random.ms(200, 4'000);
    if (back > end) break;
    add(random.one_in(2) ? at : back - Duration::ms(2), Crash{who});
    add(removed, Remove{who});
    if (scenario.group.storage == core::Storage::durable)
      add(back - Duration::ms(1), DiskFault{.what = DiskFault::What::corrupt, .who = who});
    add(back, Restart{who});
    at = back + random.ms(100, 5'000);
  }
  return member;
}

}  // namespace sim
