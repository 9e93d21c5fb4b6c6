// Clients that number their events and submit them again. The scenario's faults delay some copies until the group has
// forgotten their client.
#include <algorithm>

#include "core/group/settings.hpp"
#include "sim/search/random/swarm_parts.hpp"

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

// Short timeouts make clients leave nodes that still work, so that copies overtake each other. With a tiny table and
// short logs, the group forgets clients that have requests on their way. A table that just holds them is soon full of
// replies. Long timeouts, and more time at the end, show clients that stay where nobody serves them.
void draw_load_clients(std::uint64_t seed, Scenario& out) {
  constexpr std::uint64_t kLoadClients = 44;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kLoadClients})};
  if (out.workload.empty() || !random.one_in(3)) return;
  const bool is_forgetful = random.one_in(3), is_patient = random.one_in(3);
  std::uint64_t clients = 0;
  for (SubmitLoad& load : out.workload) {
    if (random.one_in(5)) continue;
    load.clients = static_cast<std::uint32_t>(random.between(is_forgetful ? 2 : 1, 8));
    clients += load.clients;
    if (is_patient || random.one_in(2)) load.patience = is_patient ? Duration::s(600) : random.ms(300, 12'000);
    if (load.chain == 1 && load.size < 1'000 && random.one_in(3)) load.chain = 3;
  }
  if (is_patient) out.duration = out.duration + Duration::s(30);
  if (!is_forgetful && random.one_in(2)) out.group.remembered_clients = clients + 1;
  core::seal(out.group);
  if (!is_forgetful) return;
  out.group.remembered_clients = 1 + random.below(2);
  out.group.snapshot_every = std::min<std::uint64_t>(out.group.snapshot_every, 3 + random.below(20));
  core::seal(out.group);
}

}  // namespace sim
