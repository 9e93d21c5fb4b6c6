// Clients that number their events and submit them again. The scenario's faults delay some copies until the group has
// forgotten their client.
#include <algorithm>

#include "sim/hunt/swarm_parts.hpp"

namespace sim {

void draw_forgotten_clients(std::uint64_t seed, Scenario& out, Duration end) {
  constexpr std::uint64_t kClients = 23;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kClients})};
  if (!random.one_in(8)) return;
  out.group.remembered_clients = 1 + random.below(3);
  std::vector<std::uint64_t> numbers(out.group.remembered_clients + 1 + random.below(6));  // the last of each client
  for (Duration at = random.span({}, end / 4); at < end; at = at + random.span({}, end / 8)) {
    const std::size_t client = random.below(numbers.size());
    ++numbers[client];
    const Duration again = std::min(end, at + random.span({}, random.one_in(2) ? end / 20 : end));
    for (const Duration time : {at, again})
      out.events.push_back({.name = "e" + std::to_string(out.events.size() + 1),
                            .from = static_cast<Member>(random.below(out.group.size())),
                            .at = time,
                            .after = {},
                            .client = "job" + std::to_string(client + 1),
                            .number = numbers[client]});
  }
}

}  // namespace sim
