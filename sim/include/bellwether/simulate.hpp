// Runs your application on a simulated group, under crashes, partitions and broken disks, in virtual time. The same
// arguments give the same run. Nothing is shared between calls, so several threads may simulate at once.
//
//   REQUIRE(bellwether::simulate({.runs = 100}, bellwether::make<Counter>, random_addition));
#pragma once

#include <bellwether/application.hpp>
#include <cstdint>
#include <functional>
#include <iosfwd>
#include <map>
#include <optional>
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

// Who submitted, delivered and acknowledged an event, and when. Times count from the start of the run.
struct RecordedEvent : Event, EventMetadata {
  struct Delivery {
    std::string node;
    std::int64_t at_ns = 0;
    std::uint64_t seq = 0;
  };

  std::string node{};  // that has submitted it
  // At that node. A crash or a snapshot can leave an event with neither an acknowledgement nor a rejection.
  std::int64_t submitted_ns = 0;
  std::optional<std::int64_t> acknowledged_ns{}, rejected_ns{};
  // By time. A node may deliver an event again after a restart, and does not deliver one that it gets in a snapshot.
  std::vector<Delivery> deliveries{};

  [[nodiscard]] bool delivered() const { return !deliveries.empty(); }
  // Its place in the order, at its first delivery; 0: no node has delivered it.
  [[nodiscard]] std::uint64_t seq() const { return delivered() ? deliveries.front().seq : 0; }
};

struct RunHistory {
  std::vector<RecordedEvent> events;         // all that a node has accepted, in the order of their submission
  std::map<std::string, std::size_t> index;  // into `events`, by id

  // Throws std::out_of_range if no event has this id.
  [[nodiscard]] const RecordedEvent& at(const std::string& id) const;
};

struct EventSourceContext {
  std::uint64_t random;  // follows from the seed and the time
  std::string node;      // that is about to submit the event
  std::int64_t now_ns;
  const RunHistory& history;  // so far, of all nodes
};

struct EventWithCauses {
  std::string type;
  std::string payload{};
  std::vector<std::string> causes{};  // ids from the history; a scenario's `chain` and `after` append more
};

// Takes the place of an EventSource: simulate({.runs = 50}, make<Chat>, {ask_or_reply, replies_follow_questions}).
// Either function may be empty. Both are called in many runs, and must depend only on their argument.
struct HistoryTest {
  using Source = std::function<EventWithCauses(const EventSourceContext&)>;
  // Is called at the end of a run. Returns its complaint; empty: the property holds.
  using Property = std::function<std::string(const RunHistory&)>;

  // No aggregate, so that `{}` and `{function}` mean an EventSource.
  HistoryTest(Source make_event, Property judge_history)
      : source{std::move(make_event)}, property{std::move(judge_history)} {}

  Source source;
  Property property;
};

struct Verdict {
  // Empty if all held. Else the name of an invariant, `expect NAME`, or what is wrong with the application:
  //   replicas_diverge   the same state and the same event gave two states or replies, or two initial states differ
  //   bad_snapshot       restore() refuses what save() returns, or does not bring all of it back
  //   exception          the application has thrown one
  //   invariant          the StateInvariant is false
  //   property           the property of the HistoryTest has a complaint
  //   bad_cause          its source has named a cause that is not in the history
  std::string failure;
  std::string detail;              // with a HistoryTest, further lines show the shrunk run
  std::vector<std::string> notes;  // what was not tested, as when no event has changed the state
  std::uint64_t runs = 0;          // up to the first that failed
  std::uint64_t applied = 0;       // events, at all members in all runs
  // Of the last run. simulate(scenario, seed, ...) repeats it.
  std::string scenario;  // YAML
  std::uint64_t seed = 0;
  std::string digest;  // of its trace; empty if the application has failed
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

// The same three with a HistoryTest. The last has a name of its own, so that simulate_file can be passed as a function.
Verdict simulate(std::string_view yaml, std::uint64_t seed, const AppFactory& app, const HistoryTest& test,
                 const StateInvariant& invariant = {});
Verdict simulate(const RandomScenarios& scenarios, const AppFactory& app, const HistoryTest& test,
                 const StateInvariant& invariant = {});
Verdict simulate_file_with(const std::string& path, std::uint64_t seed, const AppFactory& app, const HistoryTest& test,
                           const StateInvariant& invariant = {});

}  // namespace bellwether
