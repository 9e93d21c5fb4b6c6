// Runs your application on a simulated group, under crashes, partitions and broken disks, in virtual time. The same
// arguments give the same run. Nothing is shared between calls, so several threads may simulate at once.
//
//   REQUIRE(bellwether::simulate({.runs = 100}, bellwether::make<Counter>, random_addition));
#pragma once

#include <bellwether/application.hpp>
#include <cstdint>
#include <functional>
#include <iosfwd>
#include <string>
#include <string_view>
#include <vector>

namespace bellwether {

// Makes an event that a client submits, from a random number that follows from the seed. The scenario's `submit` and
// `event` items say when and where. Without a source, events have the type "message" and dots as their payload.
using EventSource = std::function<Event(std::uint64_t random)>;

// What must be true of each replica, at first and after each event.
using StateInvariant = std::function<bool(const Application&)>;

// Makes one of a function that takes your class: invariant_of<Bank>([](const Bank& bank) { return bank.sum() == 0; }).
template <class App>
StateInvariant invariant_of(std::function<bool(const App&)> holds) {
  return [holds = std::move(holds)](const Application& app) { return holds(dynamic_cast<const App&>(app)); };
}

struct Verdict {
  // Empty if all held. Else the name of an invariant, `expect NAME`, or what is wrong with the application:
  //   replicas_diverge   the same state and the same event gave two states or replies, or two initial states differ
  //   bad_snapshot       restore() refuses what save() returns, or does not bring all of it back
  //   exception          the application has thrown one
  //   invariant          the StateInvariant is false
  std::string failure;
  std::string detail;
  std::vector<std::string> notes;  // what was not tested, as when no event has changed the state
  std::uint64_t runs = 0;          // up to the first that failed
  std::uint64_t applied = 0;       // events, at all members in all runs
  // Of the last run. simulate(scenario, seed, ...) repeats it.
  std::string scenario;  // YAML
  std::uint64_t seed = 0;
  std::string digest;  // of its trace; empty if the application has ended it
  // If the application has failed: a small scenario in which it does so too, with the same seed. Else empty.
  std::string shrunk{};

  [[nodiscard]] bool passed() const { return failure.empty(); }
  explicit operator bool() const { return passed(); }
};

// For people; test frameworks print it when an assertion fails.
std::ostream& operator<<(std::ostream& out, const Verdict& verdict);

// Runs a scenario, each variant if it has a `matrix`. Throws std::invalid_argument, with line and column, if it is not
// valid, or if its nodes are programs. Included files count from the working directory.
Verdict simulate(std::string_view yaml, std::uint64_t seed, const AppFactory& app, const EventSource& events = {},
                 const StateInvariant& invariant = {});
// The same for a file. Included files count from its directory.
Verdict simulate_file(const std::string& path, std::uint64_t seed, const AppFactory& app,
                      const EventSource& events = {}, const StateInvariant& invariant = {});

// The groups, networks and faults of `bellwether fuzz`, one for each seed. Stops at the first run that fails.
struct RandomScenarios {
  std::uint64_t runs = 100;
  std::uint64_t first_seed = 1;
};
Verdict simulate(const RandomScenarios& scenarios, const AppFactory& app, const EventSource& events = {},
                 const StateInvariant& invariant = {});

}  // namespace bellwether
