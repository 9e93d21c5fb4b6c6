// The parts from which swarm() composes a random scenario.
#pragma once

#include <array>
#include <cstdint>

#include "sim/scenario/scenario.hpp"
#include "sim/search/random/random.hpp"

namespace sim {

// What sets small scenarios apart from the others.
struct Scale {
  std::array<std::size_t, 12> sizes;  // of groups; a few have one or two nodes instead
  std::int64_t first_calm_ms, last_calm_ms;
  std::int64_t least_heartbeat_ms;
  std::int64_t most_between_snapshots;  // entries, where there are snapshots
  std::int64_t haste;                   // loads, clients and lamps wait up to so many times shorter
  int draws_of_faults;
  std::uint64_t volatile_one_in, dispatch_one_in, liar_one_in;  // of the scenarios
};

// See swarm().
Scenario draw_scenario(std::uint64_t seed, const Scale& scale);

// Appends independent faults, with a random selection of kinds, triggers and targets. Those with a time begin between
// `from` and `until`. Link faults with a time also end by `until`, because liveness is not judged while one is in
// force. REQUIRES: the scenario's group, disk_latency and workload are complete.
void draw_faults(Random& random, Scenario& scenario, Duration from, Duration until);

// Appends one fault with this trigger, which is a record of a node. It ends by itself, if it can.
void draw_fault_when(Random& random, Scenario& scenario, const When& when);

// Appends fault patterns: several faults that make sense together, close to each other or to what the group is just
// doing. Independent faults hit such moments once in a hundred thousand runs. Patterns with a time begin at `begin` or
// later; their link faults and cuts end by `end`. Patterns that need durable storage, a changing group or more than one
// node are left out where these are missing. REQUIRES: the scenario's group and membership are complete; begin + 2 s <=
// end.
void draw_patterns(Random& random, Scenario& scenario, Duration begin, Duration end);

// Appends one pattern that begins with this record of a node. REQUIRES: the group has more than one node.
void draw_pattern_when(Random& random, Scenario& scenario, const When& when);

// Adds gray failures to some scenarios: slow and hanging disks, thin and slow links, repeated pauses, big events, a
// member that was away for long when the leader dies. All begin between `begin` and `end`; the calm ends what lasts
// longer. Uses a random stream of its own, so the rest of the scenario is the same with and without them.
void draw_gray_failures(std::uint64_t seed, Scenario& scenario, Duration begin, Duration end);

// Has one member of some scenarios replaced, up to three times: it is removed, dead or alive, and a node with an empty
// disk takes its place. Returns that member, or kNobody. Uses a random stream of its own.
Member draw_replacements(std::uint64_t seed, Scenario& scenario, Duration end);

// A member returns to a state that takes longer on its thin links than the time between two snapshots. REQUIRES: three
// nodes or more, and neither faults nor events.
void draw_large_state(Random& random, Scenario& out);
// Gives the scenario a load, one kind of trouble until `end` or for a minute, and a calm. REQUIRES: it has three nodes
// or more, and neither faults nor events; end >= 10 s.
void draw_strain(Random& random, Scenario& scenario, Duration end);
// Likewise, but the trouble is in a minority, and the calm is put off until it has outlasted every exemption.
void draw_troubled_minority(Random& random, Scenario& out, Duration calm);
// Likewise, with slow disks at several nodes, a long absence, a load that lasts to the end, or a leader's old disk.
void draw_long_run(Random& random, Scenario& out, Duration calm);

// Likewise, with faults that aim at the rare exchanges of messages.
void draw_exchanges(Random& random, Scenario& scenario, Duration end);
// In some scenarios: a tiny client table, and more clients than it holds, which submit their events at several nodes.
void draw_forgotten_clients(std::uint64_t seed, Scenario& out, Duration end);
// These two change some scenarios that are complete, and use random streams of their own. Loads get clients; crashes
// become planned stops.
void draw_load_clients(std::uint64_t seed, Scenario& out);
void draw_planned_stops(std::uint64_t seed, Scenario& out);

// How long links of this rate need for all that is submitted until then. When the faults end, as much may still wait.
Duration backlog(const Scenario& scenario, Duration until, std::uint64_t bits_per_second);

// About the silence after which a node is suspected.
Duration rough_detection_time(const core::Timing& timing);

// Some runs get more switches of threads and longer stalls, and requests that arrive together.
void draw_races(Random& random, TestLoad& test);

// The latency of a bad link or a bad network.
Latency draw_latency(Random& random, Duration slowest);

// Adds emergency dispatch to some scenarios. `calm`: when the faults end; `clean`: a fully connected majority is left
// then. Makes the run long enough to complete all crashes reported until then. Uses a random stream of its own, so the
// rest of the scenario is the same with and without dispatch.
void draw_dispatch(std::uint64_t seed, Scenario& out, Duration calm, bool clean, const Scale& scale);

// Adds traffic lights to some scenarios, and time for two more cycles at the end. Uses a random stream of its own.
void draw_lights(std::uint64_t seed, Scenario& out, const Scale& scale);

// Leases of lights are safe only if clocks drift no more than the group assumes. So if the scenario has lights, limits
// the drift of its clock faults to that.
void limit_clock_drift(Scenario& out);

}  // namespace sim
