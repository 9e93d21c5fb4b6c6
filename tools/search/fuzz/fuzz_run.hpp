// One run of a fuzzing campaign.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "sim/search/shrinking/failure.hpp"
#include "sim/search/styles/search.hpp"
#include "tools/search/coverage/coverage.hpp"

namespace tools {

using Counts = std::map<std::string, std::uint64_t>;

// What a campaign is to run.
struct Drawn {
  sim::Scenario scenario;
  core::Duration ends_at_rest_from = core::Duration::forever();  // see sim::Shortcuts
  bool shared_starts = false;                                    // likewise
  core::Duration steady = sim::kSteadyAgreement;                 // likewise
  bool is_as_written = false;  // it is the file itself, which fails as it does under `run`
};

struct FuzzRun {
  std::uint64_t seed = 1;  // in the campaign; a Learner gives the scenario another one
  std::optional<std::uint64_t> as_written;  // it is the file itself: the place of its variant
  std::string repeat;                       // of such a run: the command that repeats it
  std::shared_ptr<const sim::Scenario> scenario;
  std::optional<sim::Failure> failure;
  std::optional<sim::Failure> excused;  // see excuses.hpp
  core::Duration simulated;
  std::uint64_t events = 0;
  bool repeated = false;   // it was run a second time, to compare the digests
  bool confirmed = false;  // a second run, with fresh starts, was the same
  bool settled = false;    // it ended in a settled period and had not halted, so liveness was judged
  bool halted = false;     // the group halted by design: too many nodes had lost their memory
  bool ended_early = false;  // at rest or at a violation, and neither settled nor halted
  Counts faults;           // injections by kind of fault
  Counts records;          // records by kind
  Counts tested;           // by rule: 1 if it has judged anything, else 0
  Counts notes;            // of what was not tested: 1 for each topic
  Counts reached;          // see reach.hpp
  std::vector<std::string> values;  // see Variants::values_of()
  std::vector<FirstHit> first_hits;
  std::set<std::string> warnings;  // what could not be repeated or simulated of programs, each a sentence

  std::map<std::string, std::string> why_untested;  // by rule, if the scenario leaves it nothing to judge
};

// The signature of a run that gives another digest when it is repeated.
constexpr const char* kNotDeterministic = "determinism";
// The note of a run that says nothing about its programs.
constexpr const char* kTooFewAnswers = "not tested: in some runs the faults left too few answers or lines to judge";

// The scenario of a run: a random one for this seed, one of the search in programs, or a variation of the given one.
sim::Scenario scenario_of(const sim::ProgramSearch* search, std::uint64_t seed);

// Most of a whole run passes after the group has recovered, so most runs end at rest. Some stay whole for the errors
// that show only later, such as a lamp that starves.
constexpr std::uint64_t kWholeOneIn = 20;
core::Duration earliest_end(const sim::Scenario& scenario);

// The run of scenario_of() in a campaign that does not learn. Variations of a file are whole: it may have faults and
// expectations for the time after a calm.
Drawn draw_plain(const sim::ProgramSearch* search, std::uint64_t seed);
// The run of a campaign with --shuffle.
Drawn draw_shuffled(const sim::Scenario& given, std::uint64_t seed);

// The file asks for a fault that finds no target, or for an invariant that has no case. Less would fail so, too.
bool is_unmet_demand(const sim::Scenario& scenario, const std::string& signature);

// Runs the scenario that a campaign has drawn for a seed; for 5 % of the seeds twice, of programs only if asked
// to. nullopt: interrupted by Ctrl-C.
std::optional<FuzzRun> run_drawn(Drawn drawn, std::uint64_t seed, bool twice = false);

}  // namespace tools
