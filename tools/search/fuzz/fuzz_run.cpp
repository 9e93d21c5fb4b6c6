#include "tools/search/fuzz/fuzz_run.hpp"

#include <utility>

#include "core/base/rng.hpp"
#include "sim/judge/expectations/met_faults.hpp"
#include "sim/judge/verdict/tested_rules.hpp"
#include "sim/run/record/struck_items.hpp"
#include "sim/run/world/send_limit.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/format_faults.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/search/random/swarm.hpp"
#include "sim/search/styles/last_writes.hpp"
#include "sim/search/styles/shuffle.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/programs/launch/other_model.hpp"
#include "tools/search/fuzz/excuses.hpp"
#include "tools/search/fuzz/program_coverage.hpp"
#include "tools/search/fuzz/reach.hpp"

namespace tools {
namespace {

constexpr std::uint64_t kRepeatOneIn = 20;

// The kind of fault, in more detail than the file's key: "cut one-way", "disk slow".
std::string kind_of(const sim::Action& action) {
  namespace format = sim::format;
  std::string name(name_of(action));
  if (const std::string_view variant = type_of(action).variant; !variant.empty()) name += " " + std::string{variant};
  if (const auto* partition = std::get_if<sim::ShapedPartition>(&action))
    (name += ' ') += format::text_of(partition->shape, format::kShapes);
  if (const auto* cut = std::get_if<sim::Cut>(&action)) name += cut->both ? " both" : " one-way";
  if (const auto* clock = std::get_if<sim::ClockFault>(&action)) name += clock->drift_ppm ? " drift" : " step";
  return name;
}

// Counts the injections of each kind of fault.
struct FaultCounter : core::RecordSink {
  explicit FaultCounter(const sim::Scenario& of) : scenario(of) {}
  void on(const core::Record& record) override {
    if (record.kind == core::Kind::fault) ++counts[kind_of(scenario.faults.at(record.number).action)];
  }
  [[nodiscard]] bool needs_messages() const override { return false; }
  const sim::Scenario& scenario;
  Counts counts;
};

bool is_repeated(std::uint64_t seed) {
  return core::mix64(seed + 1) % kRepeatOneIn == 0;
}

// Runs the scenario once more and compares the digests. A failure of programs says more than the difference, so it
// stays, and run_drawn() fails them by the difference only if none is left.
void compare(const sim::Scenario& scenario, const sim::Shortcuts& shortcuts, const sim::Outcome& outcome,
             FuzzRun& run) {
  InterruptSink interrupt;
  core::RecordSink* const sinks[] = {&interrupt};
  sim::Outcome again;
  const std::optional<sim::Failure> failure = sim::try_out(scenario, scenario.seed, &again, sinks, shortcuts);
  const bool printed_the_same = outcome.programs.printed == again.programs.printed;
  run.confirmed = again.digest == outcome.digest && printed_the_same && failure.has_value() == run.failure.has_value();
  if (run.confirmed) return;
  if (sim::node_traits(scenario).are_processes) {
    run.warnings.insert("not repeatable: a second run with seed " + std::to_string(run.seed) +
                        " differed, so a failure may not be reproducible");
    return;
  }
  run.failure = sim::Failure{
      kNotDeterministic, again.end,
      "the same scenario and seed gave the digests " + outcome.digest.hex() + " and " + again.digest.hex()};
}

std::optional<sim::Failure> first_unmet(const sim::Outcome& outcome) {
  for (const sim::Expectation& one : outcome.judgement.expectations)
    if (!one.held) return sim::Failure{one.account().name, outcome.end, one.detail};
  return std::nullopt;
}

void add_figures(const sim::Outcome& outcome, FuzzRun& run) {
  run.simulated = outcome.end - core::Instant{};
  run.events = outcome.events;
  run.halted = outcome.judgement.halted;
  run.settled = outcome.judgement.settled_at_end && !run.halted;
  run.ended_early = !node_traits(*run.scenario).serve_requests && !run.settled && !run.halted &&
                    run.simulated < run.scenario->duration;
  for (std::size_t i = 0; i < outcome.counts.size(); ++i)
    if (outcome.counts[i] != 0) run.records[std::string(name_of(static_cast<core::Kind>(i)))] = outcome.counts[i];
  const bool is_excused = run.notes.contains(kTooFewAnswers);
  std::vector<sim::RuleAccount> rules = outcome.judgement.rules;
  // A rule such as `setup-failed` is listed only by a run that violates it. If that run is excused, the search
  // must not count the rule as one that it has failed to test.
  if (is_excused) std::erase_if(rules, [](const sim::RuleAccount& rule) { return rule.failed; });
  for (sim::RuleAccount& rule : rules)
    if (is_excused || (rule.failed && is_unmet_demand(*run.scenario, rule.name))) rule.judged = 0;
  run.tested = tested_rules(*run.scenario, rules);
  for (const sim::RuleAccount& rule : rules)
    if (!rule.applies) run.why_untested[rule.name] = rule.why;
  for (const sim::Note& note : outcome.judgement.notes)
    if (note.is_in_each_report()) run.notes[sim::topic_of(note.text)] = 1;
  if (run.scenario->file.empty())
    run.notes.erase(sim::untested(std::string{sim::kStruckNothing}).text);                          // drawn blindly
  if (!run.scenario->test) run.notes.erase(sim::untested(std::string{sim::kFaultAfterLoad}).text);  // likewise
}

}  // namespace

sim::Scenario scenario_of(const sim::ProgramSearch* search, std::uint64_t seed) {
  if (search == nullptr) return sim::swarm(seed);
  return node_traits(search->given).serve_requests ? draw_run(*search, seed) : vary(search->given, seed);
}

// The nodes have heard of the calm, and a lamp that was green then has had to turn red.
core::Duration earliest_end(const sim::Scenario& scenario) {
  if (node_traits(scenario).serve_requests)
    return core::Duration::forever();  // no record tells when programs have recovered
  const core::LightsPlan& lights = scenario.group.apps.of<core::CityPlan>().lights;
  const core::Duration lease = scenario.lights ? lights.green + lights.yellow : core::Duration{};
  return sim::time_of_calm(scenario) + scenario.group.timing.heartbeat_interval + lease;
}

Drawn draw_plain(const sim::ProgramSearch* search, std::uint64_t seed) {
  Drawn drawn{scenario_of(search, seed)};
  if (search == nullptr && seed % kWholeOneIn != 1) drawn.ends_at_rest_from = earliest_end(drawn.scenario);
  // Ten seconds of heartbeats would take longer than many a run, and nodes that flap do so by their own timeouts.
  if (drawn.scenario.test && seed % kWholeOneIn != 1) drawn.steady = std::min(drawn.steady, search->probe.timeout);
  return drawn;
}

Drawn draw_shuffled(const sim::Scenario& given, std::uint64_t seed) {
  Drawn drawn{sim::shuffle(given, seed)};
  sim::end_some_writes_early(drawn.scenario, first_trouble(given));
  return drawn;
}

bool is_unmet_demand(const sim::Scenario& scenario, const std::string& signature) {
  const auto is_its = [&](const std::string& invariant) { return signature == "expect " + invariant; };
  return signature == "expect faults" || std::ranges::any_of(scenario.expect.invariants, is_its);
}

std::optional<FuzzRun> run_drawn(Drawn drawn, std::uint64_t seed, bool twice) {
  FuzzRun run;
  run.seed = seed;
  run.scenario = std::make_shared<const sim::Scenario>(std::move(drawn.scenario));
  const sim::Scenario& scenario = *run.scenario;
  const bool of_processes = sim::node_traits(scenario).are_processes;
  run.repeated = of_processes ? twice : is_repeated(seed);
  Coverage coverage(scenario.group.size());
  ProgramCoverage of_programs(scenario.group.size());
  FaultCounter faults(scenario);
  InterruptSink interrupt;
  const bool have_roles = sim::node_traits(scenario).have_roles;
  Reach reach{scenario};
  using Sinks = std::vector<core::RecordSink*>;
  const Sinks sinks =
      have_roles ? Sinks{&coverage, &faults, &interrupt} : Sinks{&of_programs, &reach, &faults, &interrupt};
  core::RecordSink* const interrupt_only[] = {&interrupt};
  sim::Shortcuts shortcuts{sim::WithDigest{run.repeated || of_processes}, drawn.ends_at_rest_from, drawn.shared_starts};
  shortcuts.steady = drawn.steady;
  sim::Outcome outcome;
  try {
    run.failure = sim::try_out(scenario, scenario.seed, &outcome, sinks, shortcuts);
    if (run.failure && run.failure->signature == sim::kRunaway) {
      run.repeated = false;  // it has cost enough
    } else if (run.failure && run.failure->at == outcome.end && outcome.end < core::Instant{} + scenario.duration) {
      shortcuts.ends_at_rest_from = core::Duration::forever();  // what is judged at the end counts at the real end only
      run.failure = sim::try_out(scenario, scenario.seed, &outcome, interrupt_only, shortcuts);
    }
    run.warnings.insert(outcome.programs.warnings.begin(), outcome.programs.warnings.end());
    shortcuts.shared_starts = false;  // copies of one start would agree even if two starts did not
    if (run.repeated) compare(scenario, shortcuts, outcome, run);
    if (!drawn.is_as_written) excuse_if_untested(outcome, run);
    if (run.repeated && !run.confirmed && !run.failure)
      run.failure = {sim::kNotRepeatable, outcome.end, "a second run differed; `run --twice` shows where"};
    if (run.failure && !run.repeated && of_processes && run.failure->signature != sim::kRunaway)
      compare(scenario, shortcuts, outcome, run);
    if (run.failure && outcome.count(core::Kind::loss) > 0)
      if (const auto advice = advice_on_model(scenario, scenario.seed)) run.failure->detail += "\n  " + *advice;
  } catch (const CutShort&) {
    return std::nullopt;
  }
  if (drawn.is_as_written && !run.failure) run.failure = first_unmet(outcome);
  add_figures(outcome, run);
  run.faults = std::move(faults.counts);
  run.reached = reach.reached();
  run.first_hits = have_roles ? coverage.take() : of_programs.take();
  return run;
}

}  // namespace tools
