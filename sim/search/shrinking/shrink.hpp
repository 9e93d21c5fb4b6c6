// Makes a failing scenario as small as possible while it still fails in the same way. This is delta debugging, applied
// to the parts of a scenario instead of the lines of an input (Zeller, Hildebrandt: "Simplifying and Isolating
// Failure-Inducing Input", IEEE TSE 2002).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace sim {

// Decides whether a smaller scenario still fails. It may replay many at once; the answer must not depend on that.
struct TestOracle {
  virtual ~TestOracle() = default;
  // Index of the first of `candidates` that fails in the wanted way; nullopt: none does.
  virtual std::optional<std::size_t> first_failing(const std::vector<Scenario>& candidates) = 0;
  // Called at the beginning of each pass, for the user: its name and the smallest scenario so far.
  virtual void progress(const std::string& pass, const Scenario& smallest) = 0;
  // The time is up, or the user does not want to wait any longer. From then on first_failing() finds nothing.
  [[nodiscard]] virtual bool cancelled() const = 0;
  // There is a limit of time, so no other limit of work is needed.
  [[nodiscard]] virtual bool is_timed() const { return false; }
  // By a replay, unless the oracle remembers it. nullopt: the scenario passes.
  virtual std::optional<core::Instant> time_of_failure(const Scenario& scenario);
};

// The size of a scenario. Compared member by member.
struct Size {
  std::size_t nodes = 0;
  std::size_t faults = 0;  // a repeated fault counts as often as it is injected
  std::size_t sends = 0;   // planned events, membership changes, and each submission of a load
  std::size_t fates = 0;
  std::size_t steps = 0;
  Duration duration;
  [[nodiscard]] std::size_t parts() const { return faults + sends + fates; }
  friend auto operator<=>(const Size&, const Size&) = default;
};
Size size_of(const Scenario& scenario);

struct Shrunk {
  Scenario scenario;
  std::size_t tried = 0;  // number of candidates
  // No single node, fault, send, fate or step can be left out. False: shrinking ended before that was shown.
  bool one_minimal = false;
};

// The nodes, faults, sends and fates of a scenario; of one with steps, only these.
std::size_t removable_parts(const Scenario& scenario);
// The scenario without one of them; nullopt: no valid file could contain it. If none of these fails in the same way,
// the scenario is 1-minimal. REQUIRES: which < removable_parts(scenario).
std::optional<Scenario> one_less(const Scenario& scenario, std::size_t which);

// Gives the events new names, and forgets the lines of the old file.
Scenario with_new_names(Scenario scenario);

enum class Effort : std::uint8_t {
  rough,  // only the passes that remove much, once
  full,   // all passes, until nothing can be left out
};

// The result depends only on the arguments. REQUIRES: `failing` fails in the way that the oracle looks for.
Shrunk shrink(Scenario failing, TestOracle& oracle, Effort effort = Effort::full);

}  // namespace sim
