// Random scenarios of the usual size, and small ones.
#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/load_rate.hpp"
#include "sim/search/random/swarm.hpp"
#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

// The figures of small scenarios were chosen by the time to find the mutants.
constexpr Scale kUsual{.sizes = {3, 3, 3, 3, 4, 4, 5, 5, 5, 6, 7, 9},
                       .first_calm_ms = 6'000,
                       .last_calm_ms = 25'000,
                       .least_heartbeat_ms = 100,
                       .most_between_snapshots = 40,
                       .haste = 1,
                       .draws_of_faults = 1,
                       .volatile_one_in = 4,
                       .dispatch_one_in = 4,
                       .liar_one_in = 8};
constexpr Scale kSmall{.sizes = {3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 5},
                       .first_calm_ms = 4'000,
                       .last_calm_ms = 6'500,
                       .least_heartbeat_ms = 300,
                       .most_between_snapshots = 6,
                       .haste = 3,
                       .draws_of_faults = 3,
                       .volatile_one_in = 8,
                       .dispatch_one_in = 7,
                       .liar_one_in = 2};

// The table of a curved distribution would take a twentieth of a small run to make.
void make_latencies_uniform(Scenario& out) {
  const auto change = [](Latency& latency) {
    if (latency.shape == Latency::Shape::fixed) return;
    latency = {Latency::Shape::uniform, std::min(latency.a, latency.b), std::max(latency.a, latency.b)};
  };
  change(out.network.latency);
  for (LinkOverride& link : out.links) change(*link.patch.latency);
  for (Fault& fault : out.faults) {
    if (LinkPatch* patch = patch_of(fault.action); patch != nullptr && patch->latency) change(*patch->latency);
    if (auto* disk = std::get_if<DiskFault>(&fault.action); disk && disk->what == DiskFault::What::slow)
      change(disk->latency);
  }
}

// To copy large events would take a twentieth of the time. These are still large enough to be sent in parts.
void make_events_smaller(Scenario& out) {
  constexpr std::uint32_t kMostOfOne = 100'000, kMostOfLoad = 10'000;  // bytes
  for (PlannedEvent& event : out.events) event.size = std::min(event.size, kMostOfOne);
  for (SubmitLoad& load : out.workload) load.size = std::min(load.size, kMostOfLoad);
}

// Else most would last until the calm, and few nodes would come back while others still fail.
void make_faults_shorter(Scenario& out) {
  for (Fault& fault : out.faults)
    if (fault.lasts && (*fault.lasts > Duration::s(2) || has_effect(fault.action, effect::kStop)))
      fault.lasts = *fault.lasts / 2;
}

// Operators put a node on standby to move the lead, so it is often the highest.
void draw_standbys(std::uint64_t seed, core::Config& group) {
  constexpr std::uint64_t kStandbys = 42;  // the stream's key
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kStandbys})};
  if (!random.one_in(8)) return;
  const auto order = [](const core::MemberInfo& member) { return std::pair{member.rank, member.id}; };
  const bool of_highest = random.one_in(2);
  if (of_highest) std::ranges::max_element(group.members, {}, order)->standby = true;
  for (bool more = !of_highest || random.one_in(4); more; more = random.one_in(4))
    group.members[random.below(group.size())].standby = true;
}

// TCP may carry less than the load, which then piles up as on thin links.
void use_tcp(Scenario& out) {
  out.transport = TransportModel::tcp;
  const std::uint64_t rate = out.network.bits_per_second;
  std::uint64_t carried = std::min(rate, tcp_bits_per_second(out.network));
  for (const LinkOverride& link : out.links) {
    LinkModel model = out.network;
    link.patch.apply_to(model);
    carried = std::min(carried, tcp_bits_per_second(model));
  }
  if (peak_bits_per_second(out.workload) <= carried) return;
  const Duration more = backlog(out, out.duration, carried) - backlog(out, out.duration, rate);
  out.expect.settle = out.expect.settle + more, out.duration = out.duration + more;
}

}  // namespace

Scenario swarm(std::uint64_t seed) {
  constexpr std::uint64_t kTransport = 41;  // the stream's key
  Scenario out = draw_scenario(seed, kUsual);
  Random random{core::Rng::stream(seed, core::Purpose::fault, {kTransport})};
  if (out.messages.empty() && random.one_in(8) && out.transport != TransportModel::tcp) use_tcp(out);
  out.group.check_state = random.one_in(8);
  draw_standbys(seed, out.group);
  draw_load_clients(seed, out);
  draw_planned_stops(seed, out);
  return out;
}

Scenario small_swarm(std::uint64_t seed) {
  Scenario out = draw_scenario(seed, kSmall);
  out.name = "small-" + out.name;
  make_latencies_uniform(out);
  make_events_smaller(out);
  make_faults_shorter(out);
  return out;
}

}  // namespace sim
