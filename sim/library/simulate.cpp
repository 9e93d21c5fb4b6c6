#include <bellwether/simulate.hpp>
#include <fstream>
#include <ostream>
#include <stdexcept>
#include <utility>

#include "core/base/text_input.hpp"
#include "sim/check/names.hpp"
#include "sim/hunt/failure.hpp"
#include "sim/hunt/swarm.hpp"
#include "sim/library/replica_check.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/text_check.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "sim/world/workload.hpp"

namespace bellwether {
namespace {

struct Files final : sim::FileReader {
  [[nodiscard]] sim::Parsed<std::string> read(const std::string& path) const override {
    std::ifstream in(path, std::ios::binary);
    std::optional<std::string> text = core::TextInput{in}.read_rest(sim::yaml::kMaxBytes);
    if (!text) return sim::Parsed<std::string>::wrong(path + ": is larger than 32 MiB; no scenario needs that");
    if (!in.eof()) return sim::Parsed<std::string>::wrong(path + ": cannot be read");
    return std::move(*text);
  }
};

class UserEvents final : public sim::EventContent {
 public:
  explicit UserEvents(const EventSource& source) : source_{source} {}

  void draw(core::Rng rng, core::Submission& submission) const override {
    Event event = source_(rng.next());
    submission.type = std::move(event.type);
    submission.payload = std::move(event.payload);
  }

 private:
  const EventSource& source_;
};

// Adds up runs, until one fails.
class Runs {
 public:
  Runs(const AppFactory& app, const EventSource& events) : app_{app}, events_{events} {
    static_cast<void>(core::UserApplication{app});  // a bad factory is an error of the caller, not a verdict
  }

  // A random scenario may have a fault that finds no target; a written one fails by that.
  enum class Origin : bool { written, random };

  bool run(sim::Scenario scenario, std::uint64_t seed, Origin origin) {
    scenario.seed = verdict_.seed = seed;
    verdict_.scenario = tools::scenario_yaml(scenario);
    verdict_.digest.clear();
    ++verdict_.runs;
    sim::ReplicaCheck check{scenario.group, app_};
    scenario.group.apps.of<sim::CheckedPlan>().check = &check;
    if (events_) scenario.event_content = std::make_shared<UserEvents>(events_);
    sim::seal(scenario);
    const auto when = [&] { return "at " + sim::in_seconds(check.now()) + ": "; };
    try {
      core::RecordSink* const sinks[] = {&check};
      judge(scenario, sim::replay(scenario, seed, sinks), origin);
    } catch (const sim::ApplicationFailure& failure) {
      fail(failure.name, when() + failure.detail);
    } catch (const core::CheckFailed& failed) {
      fail("check", when() + failed.what());
    } catch (const std::exception& error) {
      fail("exception", when() + error.what());
    }
    verdict_.applied += check.applied();
    changed_ = changed_ || check.state_has_changed();
    return verdict_.passed();
  }

  Verdict end() {
    if (verdict_.passed() && !changed_)
      verdict_.notes.push_back(sim::untested(verdict_.applied == 0
                                                 ? "no event was applied; the scenario needs a `workload`"
                                                 : "no event has changed the state; give an EventSource"));
    return std::move(verdict_);
  }

 private:
  void fail(std::string name, std::string detail) {
    verdict_.failure = std::move(name);
    verdict_.detail = std::move(detail);
  }

  void judge(const sim::Scenario& scenario, const sim::Outcome& outcome, Origin origin) {
    verdict_.digest = outcome.digest.hex();
    if (const auto failure = sim::failure_of(scenario, outcome))
      return fail(failure->signature, "at " + sim::in_seconds(failure->at) + ": " + failure->detail);
    if (origin == Origin::random) return;
    for (const std::string& note : outcome.judgement.notes)
      if (note.starts_with(sim::kUntested)) verdict_.notes.push_back(note);
    for (const sim::Expectation& expectation : outcome.judgement.expectations)
      if (!expectation.held) return fail("expect " + expectation.name, expectation.detail);
  }

  const AppFactory& app_;
  const EventSource& events_;
  Verdict verdict_;
  bool changed_ = false;
};

std::vector<sim::Scenario> variants_in(std::string_view yaml, const std::string& file) {
  const Files files;
  auto decoded = sim::decode_all(yaml, file, {.files = &files});
  if (const auto* problems = std::get_if<std::vector<sim::Problem>>(&decoded)) {
    std::string text;
    for (const sim::Problem& problem : *problems) text += sim::describe(problem, file);
    throw std::invalid_argument(text);
  }
  return std::get<std::vector<sim::Scenario>>(std::move(decoded));
}

Verdict simulate_all(const std::vector<sim::Scenario>& variants, std::uint64_t seed, const AppFactory& app,
                     const EventSource& events) {
  Runs runs{app, events};
  for (const sim::Scenario& scenario : variants) {
    if (sim::node_traits(scenario).are_processes)
      throw std::invalid_argument(scenario.file + ": tests programs, which run no Application; use `bellwether run`");
    if (!runs.run(scenario, seed, Runs::Origin::written)) break;
  }
  return runs.end();
}

// The user's application takes the place of the built-in ones.
sim::Scenario random_scenario(std::uint64_t seed) {
  sim::Scenario scenario = sim::swarm(seed);
  scenario.group.apps = {};
  scenario.dispatch.reset();
  scenario.lights.reset();
  scenario.expect.completed_all = false;
  for (sim::SubmitLoad& load : scenario.workload) load.kv_keys = 0;
  return scenario;
}

}  // namespace

Verdict simulate(std::string_view yaml, std::uint64_t seed, const AppFactory& app, const EventSource& events) {
  return simulate_all(variants_in(yaml, "scenario.yaml"), seed, app, events);
}

Verdict simulate_file(const std::string& path, std::uint64_t seed, const AppFactory& app, const EventSource& events) {
  const sim::Parsed<std::string> text = Files{}.read(path);
  if (!text.value) throw std::invalid_argument(text.problem);
  return simulate_all(variants_in(*text.value, path), seed, app, events);
}

Verdict simulate(const RandomScenarios& scenarios, const AppFactory& app, const EventSource& events) {
  if (scenarios.runs == 0)
    throw std::invalid_argument("bellwether: RandomScenarios::runs is 0; nothing would be tested");
  Runs runs{app, events};
  for (std::uint64_t run = 0; run < scenarios.runs; ++run) {
    const std::uint64_t seed = scenarios.first_seed + run;
    if (!runs.run(random_scenario(seed), seed, Runs::Origin::random)) break;
  }
  return runs.end();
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
