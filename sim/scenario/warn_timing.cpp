// Warnings about timers and networks on which the built-in protocol promises no steady leader.
#include <algorithm>
#include <array>
#include <numeric>
#include <span>

#include "sim/scenario/link_kinds.hpp"
#include "sim/scenario/load_rate.hpp"
#include "sim/scenario/settle.hpp"
#include "sim/scenario/warnings.hpp"

namespace sim {
namespace {

Duration round_trip_of(const Latency& latency) {
  return (latency.shape == Latency::Shape::uniform ? latency.b : latency.a) * 2;
}

// A single distant node is a troubled minority, and no mistake, unless the default timers would suit it.
Duration longest_round_trip(const Scenario& scenario) {
  Duration longest = round_trip_of(scenario.network.latency);
  for (const LinkOverride& link : scenario.links) {
    const Duration own = round_trip_of(link.patch.latency.value_or(scenario.network.latency));
    if (own <= core::Timing{}.election_timeout) longest = std::max(longest, own);
  }
  return longest;
}

struct LowerBound {
  Duration time;
  std::string name;
};

void warn_of_timers(const DecodedFile& file, Problems& warnings) {
  const core::Timing& timing = file.scenario.group.timing;
  const auto warn = [&](const std::string& key, const std::string& text) {
    warnings.add(value_in(value_in(file.root, "timing"), key), "timing." + key + ": " + text);
  };
  const auto require = [&](const std::string& key, Duration given, const LowerBound& least, const std::string& result) {
    if (given < least.time)
      warn(key, show(given) + " is shorter than " + least.name + ", so " + result + "; raise it to " +
                    show(least.time) + " or more");
  };
  const std::array parts_of_election{LowerBound{timing.answer_timeout, "answer_timeout"},
                                     LowerBound{timing.heartbeat_interval, "heartbeat_interval"},
                                     LowerBound{longest_round_trip(file.scenario), "a round trip"}};
  require("election_timeout", timing.election_timeout, std::ranges::max(parts_of_election, {}, &LowerBound::time),
          "nodes may give up on a higher one before it can win");

  const Latency& latency = file.scenario.network.latency;
  require("hold_timeout", timing.hold_timeout, {round_trip_of(latency) / 2, "the latency"},
          "events are rejected while their causes are on the way");

  const Duration jitter = latency.shape == Latency::Shape::uniform ? latency.b - latency.a : Duration{};
  const Duration lost = file.scenario.network.loss_ppm > 0 ? timing.heartbeat_interval : Duration{};
  const LowerBound silence{timing.heartbeat_interval + std::max(lost, jitter),
                           "the silence when one heartbeat is lost or late"};
  if (timing.detector == core::DetectorKind::fixed)
    require("fixed_timeout", timing.fixed_timeout, silence, "running nodes are suspected");
  if (timing.retransmit > detection_time(timing))
    warn("retransmit",
         show(timing.retransmit) +
             " is longer than the failure detector waits, so a leader may step down before it repeats a lost "
             "message; lower it to heartbeat_interval or less");
}

void warn_of_tcp_throughput(const Scenario& scenario, const yaml::Node& network, Problems& warnings) {
  const std::uint64_t carried = tcp_bits_per_second(scenario.network);
  const std::uint64_t needed = peak_bits_per_second(scenario.workload) * kWellLink.times_load;
  warnings.add(value_in(network, "transport"),
               "transport: with this loss and latency, TCP carries about " + std::to_string(carried / 1'000) +
                   "kbit, and the workload with its repeats may need " + std::to_string(needed / 1'000) +
                   "kbit, so no deadline is judged; lower the load, the loss or the latency");
}

Duration latency_between(const Scenario& scenario, Member from, Member to) {
  const auto has = [](const Target& target, Member member) {
    return std::ranges::any_of(target,
                               [&](const Atom& atom) { return atom.who == Atom::Who::all || atom.member == member; });
  };
  Latency latency = scenario.network.latency;
  for (const LinkOverride& link : scenario.links)
    if ((has(link.from, from) && has(link.to, to)) || (link.both && has(link.from, to) && has(link.to, from)))
      latency = link.patch.latency.value_or(latency);
  return round_trip_of(latency) / 2;
}

// The shortest round trip in which some other node reaches a quorum without the highest one. In a large group, only a
// few nodes are tried.
Duration round_trip_of_rivals(const Scenario& scenario) {
  constexpr std::size_t kMostTried = 9;
  const core::Config& group = scenario.group;
  std::vector<Member> others(group.size());
  std::iota(others.begin(), others.end(), Member{0});
  std::ranges::sort(others, [&](Member a, Member b) { return group.outranks(b, a); });
  others.pop_back();
  Duration best = Duration::forever();
  for (const Member rival : std::span{others}.first(std::min(others.size(), kMostTried))) {
    std::vector<Duration> trips{Duration{}};
    for (const Member peer : others)
      if (peer != rival)
        trips.push_back(latency_between(scenario, rival, peer) + latency_between(scenario, peer, rival));
    std::ranges::sort(trips);
    best = std::min(best, trips[group.quorum_of(group.size()) - 1]);
  }
  return best;
}

// Beyond this many heartbeat intervals, the lag rule takes the distance between two nodes for a queue.
void warn_of_distance(const DecodedFile& file, Problems& warnings) {
  constexpr std::int64_t kFurthest = 2;
  const Duration round_trip = round_trip_of_rivals(file.scenario);
  if (round_trip <= file.scenario.group.timing.heartbeat_interval * kFurthest) return;
  warnings.add(value_in(value_in(file.root, "timing"), "heartbeat_interval"),
               "timing.heartbeat_interval: a round trip among the lower nodes takes " + show(round_trip) +
                   ", over two intervals, so a slow leader may not be replaced; raise it to " +
                   show(round_trip / kFurthest) + " or more");
}

}  // namespace

void warn_of_timing(const DecodedFile& file, Problems& warnings) {
  const Scenario& scenario = file.scenario;
  if (scenario.group.size() == 1) return;
  warn_of_timers(file, warnings);
  if (!scenario.expect.all_invariants || scenario.duration <= scenario.expect.settle) return;
  const core::Timing& timing = scenario.group.timing;
  const Duration round_trip = round_trip_of(scenario.network.latency);
  const yaml::Node& network = value_in(file.root, "network");
  if (round_trip > std::max(timing.answer_timeout, timing.heartbeat_interval))
    warnings.add(
        network,
        "latency: a round trip takes up to " + show(round_trip) +
            ", so claims time out, and `bully` and `liveness` may fail; raise `timing.answer_timeout` above that");
  else if (scenario.group.size() > 2)
    warn_of_distance(file, warnings);
  if (overloads_tcp(scenario)) warn_of_tcp_throughput(scenario, network, warnings);
  if (scenario.network.loss_ppm > kWellLink.loss_ppm)
    warnings.add(network,
                 "loss: above 10% on all links, leaders are lost by chance, so `bully` and `liveness` may fail; "
                 "list the rules that must hold under `expect.invariants`");
}

}  // namespace sim
