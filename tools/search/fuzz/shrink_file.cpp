#include "tools/search/fuzz/shrink_file.hpp"

#include <filesystem>
#include <iostream>
#include <sstream>

#include "core/json/json.hpp"
#include "sim/base/text/json.hpp"
#include "sim/judge/verdict/tested_rules.hpp"
#include "sim/scenario/units.hpp"
#include "tools/base/free_name.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/input_place.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/output_place.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/style.hpp"
#include "tools/base/terminal.hpp"
#include "tools/programs/launch/test_programs.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/search/fuzz/regress_file.hpp"
#include "tools/search/fuzz/shrink_failure.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// For the result of a command without -o.
fs::path usual_place(const fs::path& file) {
  return file.parent_path() / (file.stem().string() + "-min.yaml");
}

// "4.731 s"
std::string seconds(core::Instant at) {
  std::string thousandths = std::to_string(at.ns / 1'000'000 % 1'000);
  thousandths.insert(0, 3 - thousandths.size(), '0');
  return std::to_string(at.ns / 1'000'000'000) + "." + thousandths + " s";
}

Json size_json(const sim::Scenario& scenario) {
  const sim::Size size = sim::size_of(scenario);
  return {{"nodes", size.nodes},
          {"faults", size.faults},
          {"sends", size.sends},
          {"fates", size.fates},
          {"duration_s", static_cast<double>(size.duration.ns) / 1e9}};
}

void print_json(const sim::Scenario& scenario, const std::optional<ShrinkResult>& result, const std::string& out) {
  Json document{{"scenario", scenario.name}, {"file", scenario.file}, {"fails", result.has_value()}};
  if (result) {
    document["signature"] = result->after.signature;
    document["at"] = result->after.at.ns;
    document["detail"] = result->after.detail;
    document["from"] = size_json(scenario);
    document["to"] = size_json(result->shrunk.scenario);
    document["tried"] = result->shrunk.tried;
    document["one_minimal"] = result->shrunk.one_minimal;
    if (result->failing_seeds) document["failing_seeds"] = *result->failing_seeds;
    document["out"] = out;
  }
  std::cout << inert_json(json_text(document, 2)) << '\n';
}

std::string with_duration(const sim::Scenario& scenario) {
  return size_in_words(scenario) + ", " + sim::show(scenario.duration);
}

void print_words(const sim::Scenario& scenario, const ShrinkResult& result, const ShrinkOptions& options,
                 const std::string& out) {
  const Style style = Style::of_stdout();
  sim::Scenario small = result.shrunk.scenario;
  small.file = out;
  std::ostringstream text;
  text << style.bold(scenario.name) << " fails by " << style.red(result.after.signature) << '\n'
       << "  was    " << with_duration(scenario) << '\n'
       << "  is     " << with_duration(small) << "; " << minimality_in_words(result.shrunk) << '\n'
       << "  fails  at " << seconds(result.after.at) << ": " << result.after.detail << '\n'
       << "  tried  " << result.shrunk.tried << " smaller scenarios"
       << (result.shrunk.tried == 0 && options.time ? "; allow a `--time` of many runs\n" : "\n");
  if (result.failing_seeds)
    text << "  seeds  " << seeds_in_words(*result.failing_seeds) << '\n';
  else if (small.steps.empty())
    text << "  seeds  no others were tried; to do so, also run the file with --seeds 1.." << kTriedSeeds << '\n';
  text << "  again  " << repeat_command(options.program, {&small, small.seed}) << '\n';
  print_text(std::cout, text.str());
}

// A run can also fail because a fault strikes nobody, or a rule judges nothing. That is a mistake in the file,
// and no failure to shrink.
void check_passes(const sim::Scenario& scenario, std::uint64_t seed) {
  sim::Outcome outcome;
  sim::try_out(scenario, seed, &outcome);
  demand_any_test(scenario, outcome.judgement);
  for (const sim::Expectation& expectation : outcome.judgement.expectations)
    if (!expectation.held)
      throw BadInput((expectation.name == "faults" ? "" : expectation.name + ": ") + expectation.detail +
                     "\nThat is why the scenario fails with seed " + std::to_string(seed) +
                     "; correct the file, for there is nothing to shrink.");
}

}  // namespace

ExitCode shrink(const ShrinkOptions& options) {
  std::vector<sim::Scenario> scenarios{load_scenario(options.file, options.overrides)};
  attach_programs(scenarios, options.tested);
  const sim::Scenario& scenario = scenarios.front();
  const bool chooses_name = options.out.empty() && !is_stream(options.file);
  std::string out = options.out.empty() ? "-" : options.out;
  if (chooses_name) out = free_name(usual_place(options.file));
  prepare_outputs({{"-o", out}}, {"the scenario", files_of(scenarios)}, options.json);
  catch_interrupts();
  const std::uint64_t seed = options.seed.value_or(scenario.seed);
  std::optional<ShrinkResult> result;
  try {
    result = shrink_into_file({&scenario, seed, options.threads, true, options.time}, options.program, out);
  } catch (const CutShort&) {
    if (interrupted()) throw;
    throw BadInput("--time: it was over before the first runs had ended, and nothing is written; allow more");
  }
  if (!result) check_passes(scenario, seed);
  if (result && chooses_name) out = drop_if_repeated(usual_place(options.file), out);
  if (options.json) {
    print_json(scenario, result, out);
  } else if (result) {
    print_words(scenario, *result, options, out);
  } else {
    print_text(std::cout, scenario.name + " passes with seed " + std::to_string(seed) +
                              "; there is nothing to shrink, and nothing written\n" +
                              (scenario.expect.violations.empty()
                                   ? ""
                                   : "It expects its violations. To shrink them, add: --set expect=null\n"));
  }
  if (interrupted()) return ExitCode::interrupted;
  return result ? ExitCode::failed : ExitCode::held;
}

}  // namespace tools
