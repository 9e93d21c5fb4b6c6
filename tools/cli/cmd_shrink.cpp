// `shrink`: makes a failing scenario as small as possible and writes it to a file.
#include <filesystem>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <sstream>

#include "sim/scenario/units.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/flags.hpp"
#include "tools/cli/input_place.hpp"
#include "tools/cli/interrupt.hpp"
#include "tools/cli/output_place.hpp"
#include "tools/cli/terminal.hpp"
#include "tools/fuzz/regress_file.hpp"
#include "tools/fuzz/shrink_failure.hpp"
#include "tools/report/style.hpp"
#include "tools/scenario/scenario_files.hpp"
#include "tools/trace/json.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

struct ShrinkOptions {
  std::string file;
  std::string out;                    // "": beside the file, as NAME-min.yaml
  std::optional<std::uint64_t> seed;  // beats the file's
  std::vector<std::string> overrides;
  bool json = false;
  unsigned threads = 0;  // 0: one for each core
  std::optional<core::Duration> time;
  std::string program;  // as it was called
  std::string tested;   // in place of the scenario's `program`; "": none
};

// The file for the result. Only a file that the user has named is replaced.
std::string place_for(const ShrinkOptions& options) {
  std::error_code ignored;
  if (!options.out.empty()) return options.out;
  if (is_stream(options.file)) return "-";
  const fs::path file(options.file);
  const std::string out = (file.parent_path() / (file.stem().string() + "-min.yaml")).string();
  if (fs::exists(out, ignored))
    throw BadInput("bellwether: " + out + " is there already; name it with -o to replace it, or name another");
  return out;
}

// "4.731 s"
std::string seconds(core::Instant at) {
  std::string thousandths = std::to_string(at.ns / 1'000'000 % 1'000);
  thousandths.insert(0, 3 - thousandths.size(), '0');
  return std::to_string(at.ns / 1'000'000'000) + "." + thousandths + " s";
}

nlohmann::ordered_json size_json(const sim::Scenario& scenario) {
  const sim::Size size = sim::size_of(scenario);
  return {{"nodes", size.nodes},
          {"faults", size.faults},
          {"sends", size.sends},
          {"fates", size.fates},
          {"duration_s", static_cast<double>(size.duration.ns) / 1e9}};
}

void print_json(const sim::Scenario& scenario, const std::optional<ShrinkResult>& result, const std::string& out) {
  nlohmann::ordered_json document{{"scenario", scenario.name}, {"file", scenario.file}, {"fails", result.has_value()}};
  if (result) {
    document["signature"] = result->after.signature;
    document["at"] = result->after.at.ns;
    document["detail"] = result->after.detail;
    document["from"] = size_json(scenario);
    document["to"] = size_json(result->shrunk.scenario);
    document["tried"] = result->shrunk.tried;
    document["one_minimal"] = result->shrunk.one_minimal;
    document["out"] = out;
  }
  std::cout << json_text(document, 2) << '\n';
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
       << "  tried  " << result.shrunk.tried << " smaller scenarios\n"
       << "  again  " << repeat_command(options.program, {&small, small.seed}) << '\n';
  print_text(std::cout, text.str());
}

// A run can also fail because a fault strikes nobody, or an invariant judges nothing. That is a mistake in the file,
// and no failure to shrink.
void check_passes(const sim::Scenario& scenario, std::uint64_t seed) {
  sim::Outcome outcome;
  sim::try_out(scenario, seed, &outcome);
  for (const sim::Expectation& expectation : outcome.judgement.expectations)
    if (!expectation.held)
      throw BadInput((expectation.name == "faults" ? "" : expectation.name + ": ") + expectation.detail +
                     "\nThat is why the scenario fails with seed " + std::to_string(seed) +
                     "; correct the file, for there is nothing to shrink.");
}

ExitCode shrink(const ShrinkOptions& options, const Invocation& invocation) {
  std::vector<sim::Scenario> scenarios{load_scenario(options.file, options.overrides)};
  load_programs(scenarios, options.tested, invocation);
  const sim::Scenario& scenario = scenarios.front();
  const std::string out = place_for(options);
  prepare_outputs({{"-o", out}}, {"the scenario", files_of(scenarios)}, options.json);
  catch_interrupts();
  const std::uint64_t seed = options.seed.value_or(scenario.seed);
  const std::optional<ShrinkResult> result = shrink_failure({&scenario, seed, options.threads, true, options.time});
  if (result)
    write_regress_file(*result, options.program, out);
  else
    check_passes(scenario, seed);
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

}  // namespace

void add_shrink(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<ShrinkOptions>();
  options->program = invocation.program;
  command.add_option("FILE", options->file, "A scenario file that fails")->required();
  command
      .add_option("-o,--out", options->out,
                  "The file to write; if left out, NAME-min.yaml beside FILE, unless that exists")
      ->type_name("OUT");
  add_number(command, "--seed", options->seed, {}, "Seed instead of the file's");
  add_duration(command, "--time", options->time,
               "Search for so long at most (real time); if left out, until a fixed amount of work is done");
  add_threads(command, options->threads);
  add_set_flag(command, options->overrides);
  add_program_flag(command, options->tested);
  command.add_flag("--json", options->json, "Print the result as one JSON document");
  command.footer(
      "Examples:\n"
      "  bellwether shrink failing.yaml -o small.yaml\n"
      "  bellwether shrink failing.yaml --seed 17         as it fails with another seed\n"
      "  bellwether shrink failing.yaml --time 10m        for large scenarios\n"
      "The result fails by the same invariant or expectation, and for the same reason. Without --time it does not\n"
      "depend on -j. When the time is up, or after Ctrl-C, the smallest scenario found so far is written;\n"
      "after Ctrl-C not if it tests programs.\n"
      "Exit codes: 0 the scenario passes and nothing is written, 1 it fails and the small one is written, 2 bad\n"
      "usage or input, 130 interrupted.");
  command.callback([options, &invocation] {
    try {
      invocation.exit_code = shrink(*options, invocation);
    } catch (const CutShort&) {
      std::cerr << "bellwether: interrupted; nothing is written. --time ends the search with what it has found\n";
      invocation.exit_code = ExitCode::interrupted;
    }
  });
}

}  // namespace tools
