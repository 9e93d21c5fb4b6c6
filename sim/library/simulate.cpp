#include <bellwether/simulate.hpp>
#include <fstream>
#include <ostream>
#include <sstream>
#include <stdexcept>
#include <utility>

#include "core/base/text_input.hpp"
#include "core/library/user_application.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/library/application_run.hpp"
#include "sim/library/history_recorder.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/text_check.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "sim/search/random/swarm.hpp"

namespace bellwether {
namespace {

struct Files final : sim::FileReader {
  [[nodiscard]] sim::Parsed<std::string> read(const std::string& path) const override {
    std::ifstream in(path, std::ios::binary);
    std::optional<std::string> text = core::read_bytes(in, sim::yaml::kMaxBytes);
    if (!text) return sim::Parsed<std::string>::wrong(path + ": is larger than 32 MiB; no scenario needs that");
    if (!in.eof()) return sim::Parsed<std::string>::wrong(path + ": cannot be read");
    return std::move(*text);
  }
};

// Adds up runs, until one fails.
class Runs {
 public:
  explicit Runs(const sim::ApplicationTest& test) : test_{test} {
    static_cast<void>(core::UserApplication{{}, test.app});  // a bad factory is an error of the caller, not a verdict
  }

  // A random scenario may have a fault that finds no target; a written one fails by that.
  enum class Origin : bool { written, random };

  bool run(sim::Scenario scenario, std::uint64_t seed, Origin origin) {
    scenario.seed = verdict_.seed = seed;
    verdict_.scenario = tools::scenario_yaml(scenario);
    ++verdict_.runs;
    const sim::ApplicationRun run = sim::run_application(scenario, test_);
    verdict_.digest = run.outcome ? run.outcome->digest.hex() : "";
    verdict_.applied += run.applied;
    changed_ = changed_ || run.changed_state;
    if (run.failure) {
      fail(run.failure->signature, "at " + sim::in_seconds(run.failure->at) + ": " + run.failure->detail);
      if (!run.outcome && run.failure->signature != "check")
        add_shrunk(sim::shrink_for_application(scenario, *run.failure, test_));
    } else if (run.outcome && origin == Origin::written) {
      judge_expectations(*run.outcome);
    }
    return verdict_.passed();
  }

  Verdict end() {
    if (verdict_.passed() && !changed_) verdict_.notes.push_back(sim::untested(why_unchanged()).text);
    if (verdict_.passed() && test_.history.property && verdict_.applied == 0)
      verdict_.notes.push_back(sim::untested("the property saw no delivered event").text);
    return std::move(verdict_);
  }

 private:
  void fail(std::string name, std::string detail) {
    verdict_.failure = std::move(name);
    verdict_.detail = std::move(detail);
  }

  void add_shrunk(const sim::Scenario& shrunk) {
    verdict_.shrunk = tools::scenario_yaml(shrunk);
    if (!test_.needs_history()) return;
    const sim::ApplicationRun run = sim::run_application(shrunk, test_);
    if (!run.failure) return;  // the user's functions are not deterministic
    verdict_.detail += "\nshrunk to " + sim::counted(run.history.events.size(), "event") + " and " +
                       sim::counted(shrunk.faults.size(), "fault") + ": " + run.failure->detail + "\n" +
                       sim::history_text(run.history) + "in this scenario:";
    std::istringstream lines{verdict_.shrunk};
    for (std::string line; std::getline(lines, line);)
      if (!line.empty()) verdict_.detail += "\n  " + line;
  }

  [[nodiscard]] std::string why_unchanged() const {
    if (verdict_.applied == 0) return "no event was applied; the scenario needs a `workload`";
    return test_.events || test_.history.source ? "no event has changed the state; does save() return all of it?"
                                                : "no event has changed the state; give an EventSource";
  }

  void judge_expectations(const sim::Outcome& outcome) {
    for (const sim::Note& note : outcome.judgement.notes)
      if (note.kind == sim::Note::Kind::untested) verdict_.notes.push_back(note.text);
    for (const sim::Expectation& expectation : outcome.judgement.expectations)
      if (!expectation.held) return fail("expect " + expectation.name, expectation.detail);
  }

  sim::ApplicationTest test_;
  Verdict verdict_;
  bool changed_ = false;
};

// A program submits at its own member, without a client.
std::vector<sim::Scenario> variants_in(std::string_view yaml, const std::string& file) {
  const Files files;
  auto decoded = sim::decode_all(yaml, file, {.files = &files, .clients_by_default = false});
  if (const auto* problems = std::get_if<std::vector<sim::Problem>>(&decoded)) {
    std::string text;
    for (const sim::Problem& problem : *problems) text += sim::describe(problem, file);
    throw std::invalid_argument(text);
  }
  return std::get<std::vector<sim::Scenario>>(std::move(decoded));
}

std::vector<sim::Scenario> variants_in_file(const std::string& path) {
  const sim::Parsed<std::string> text = Files{}.read(path);
  if (!text.value) throw std::invalid_argument(text.problem);
  return variants_in(*text.value, path);
}

Verdict simulate_all(const std::vector<sim::Scenario>& variants, std::uint64_t seed, const sim::ApplicationTest& test) {
  Runs runs{test};
  for (const sim::Scenario& scenario : variants) {
    if (sim::node_traits(scenario).are_processes)
      throw std::invalid_argument(scenario.file + ": tests programs, which run no Application; use `bellwether run`");
    if (!runs.run(scenario, seed, Runs::Origin::written)) break;
  }
  return runs.end();
}

// The user's application takes the place of the built-in ones, and the user's causes that of random ones.
sim::Scenario random_scenario(std::uint64_t seed, const sim::ApplicationTest& test) {
  sim::Scenario scenario = sim::swarm(seed);
  scenario.group.apps = {};
  scenario.dispatch.reset();
  scenario.lights.reset();
  scenario.expect.completed_all = false;
  for (sim::SubmitLoad& load : scenario.workload) load.kv_keys = load.clients = 0;
  if (!test.history.source) return scenario;
  for (sim::SubmitLoad& load : scenario.workload) load.chain = 1;
  for (sim::PlannedEvent& event : scenario.events) event.after.clear();
  return scenario;
}

Verdict simulate_random(const RandomScenarios& scenarios, const sim::ApplicationTest& test) {
  if (scenarios.runs == 0)
    throw std::invalid_argument("bellwether: RandomScenarios::runs is 0; nothing would be tested");
  Runs runs{test};
  for (std::uint64_t run = 0; run < scenarios.runs; ++run) {
    const std::uint64_t seed = scenarios.first_seed + run;
    if (!runs.run(random_scenario(seed, test), seed, Runs::Origin::random)) break;
  }
  return runs.end();
}

}  // namespace

Verdict simulate(std::string_view yaml, std::uint64_t seed, const AppFactory& app, const EventSource& events,
                 const StateInvariant& invariant) {
  return simulate_all(variants_in(yaml, "scenario.yaml"), seed, {app, events, invariant});
}

Verdict simulate_file(const std::string& path, std::uint64_t seed, const AppFactory& app, const EventSource& events,
                      const StateInvariant& invariant) {
  return simulate_all(variants_in_file(path), seed, {app, events, invariant});
}

Verdict simulate(const RandomScenarios& scenarios, const AppFactory& app, const EventSource& events,
                 const StateInvariant& invariant) {
  return simulate_random(scenarios, {app, events, invariant});
}

Verdict simulate(std::string_view yaml, std::uint64_t seed, const AppFactory& app, const HistoryTest& test,
                 const StateInvariant& invariant) {
  return simulate_all(variants_in(yaml, "scenario.yaml"), seed, {app, {}, invariant, test});
}

Verdict simulate(const RandomScenarios& scenarios, const AppFactory& app, const HistoryTest& test,
                 const StateInvariant& invariant) {
  return simulate_random(scenarios, {app, {}, invariant, test});
}

Verdict simulate_file_with(const std::string& path, std::uint64_t seed, const AppFactory& app, const HistoryTest& test,
                           const StateInvariant& invariant) {
  return simulate_all(variants_in_file(path), seed, {app, {}, invariant, test});
}

std::ostream& operator<<(std::ostream& out, const Verdict& verdict) {
  if (verdict.passed())
    out << "passed: " << sim::counted(verdict.runs, "run") << ", " << sim::counted(verdict.applied, "event")
        << " applied";
  else
    out << verdict.failure << " with seed " << verdict.seed << ", " << verdict.detail;
  for (const std::string& note : verdict.notes) out << "\n" << note;
  return out;
}

}  // namespace bellwether
