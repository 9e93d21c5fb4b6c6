#include "tools/search/fuzz/regress_file.hpp"

#include <sys/stat.h>

#include <filesystem>
#include <variant>

#include "sim/base/text/words.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/style.hpp"
#include "tools/runs/explain/explain.hpp"
#include "tools/search/fuzz/fair_shrinking.hpp"
#include "tools/search/fuzz/program_paths.hpp"
#include "tools/search/fuzz/server_versions.hpp"
#include "tools/runs/jobs/repeat_command.hpp"

namespace tools {
namespace {

constexpr std::size_t kCommentWidth = 116;

// The shrunk scenario with the name of its file.
sim::Scenario named(const ShrinkResult& result, const std::string& path) {
  sim::Scenario scenario = result.shrunk.scenario;
  scenario.file = path;
  scenario.name = std::filesystem::path(path).stem().string();
  name_commands_from(path, scenario);
  demand_test_of(result.after, scenario);
  return scenario;
}

std::string regress_text(const ShrinkResult& result, const std::string& program, const std::string& path,
                         const std::string& details = "") {
  const sim::Scenario scenario = named(result, path);
  const std::string seeds = result.failing_seeds ? "It " + seeds_in_words(*result.failing_seeds) + ".\n" : "";
  const std::string comment = "Fails by " + result.after.signature + ": " + result.after.detail + "\n" +
                              size_in_words(scenario) + "; " + minimality_in_words(result.shrunk) + ".\n" + seeds +
                              details + "\nTo see it again: " + repeat_command(program, {&scenario, scenario.seed});
  return scenario_yaml(scenario, comment);
}

void replace_regress_file(const std::string& path, const std::string& text) {
  OutputFile file(path);
  file.write(text);
  file.commit();
}

[[noreturn]] void refuse_changed(const std::string& what) {
  throw BadInput("bellwether: the shrunk scenario is not the same when it is read again: " + what +
                 "; this is a bug of bellwether, please report it with the file that you shrink");
}

// With the programs of `shrunk`, which have whole paths.
sim::Scenario read_again(const std::string& text, const std::string& path, const sim::Scenario& shrunk) {
  auto decoded = sim::decode(text, path);
  if (decoded.index() != 0) refuse_changed(describe(std::get<1>(decoded).front(), path));
  sim::Scenario scenario = std::get<0>(std::move(decoded));
  scenario.expect.command = shrunk.expect.command;
  scenario.command_launcher = shrunk.command_launcher;
  if (!scenario.test) return scenario;
  scenario.test->program = shrunk.test->program;
  scenario.test->launcher = shrunk.test->launcher;
  scenario.test->in_process = shrunk.test->in_process;
  scenario.test->has_monitor = shrunk.test->has_monitor;
  scenario.test->monitor_judges_end = shrunk.test->monitor_judges_end;
  scenario.test->judges_agreement = shrunk.test->judges_agreement;
  scenario.test->saves_later = shrunk.test->saves_later;
  scenario.observe = shrunk.observe;
  scenario.servers = shrunk.servers;
  for (std::size_t i = 0; i < scenario.faults.size(); ++i)
    if (is_use(scenario.faults[i].action)) scenario.faults[i].action = shrunk.faults.at(i).action;
  return scenario;
}

void check_fails_again(const sim::Scenario& scenario, const sim::Failure& failure) {
  const auto again = sim::try_out(scenario, scenario.seed);
  if (again && is_same(failure, *again)) return;
  if (node_traits(scenario).are_processes) throw BadInput(kCannotRepeat);
  refuse_changed(again ? "it fails by " + again->signature : "it passes");
}

// The events that led to the failure, as `explain` tells them. If that run has the very same failure, no other is
// needed.
std::string checked_story(const sim::Scenario& scenario, const sim::Failure& failure) {
  std::string text;
  bool confirmed = false;
  for (const Explanation& explanation : explain(scenario, scenario.seed)) {
    if (explanation.invariant != failure.signature) continue;
    confirmed = !explanation.declared && explanation.breach == failure.detail;
    for (const std::string& line : lines_of(explanation, kCommentWidth)) text += line + "\n";
  }
  if (!confirmed) check_fails_again(scenario, failure);
  return text.empty() ? "" : "\n" + text;
}

}  // namespace

std::string size_in_words(const sim::Scenario& scenario) {
  const sim::Size size = sim::size_of(scenario);
  std::string text = sim::counted(size.nodes, "node");
  if (size.faults > 0) text += ", " + sim::counted(size.faults, "fault");
  if (size.sends > 0)
    text += ", " + sim::counted(size.sends, node_traits(scenario).serve_requests ? "request" : "send");
  if (size.fates > 0) text += ", " + sim::counted(size.fates, "message") + " lost or late";
  if (size.steps > 0) text += ", " + sim::counted(size.steps, "step");
  return text;
}

std::string minimality_in_words(const sim::Shrunk& shrunk) {
  return shrunk.one_minimal ? "1-minimal: no single part can be left out"
                            : "not proved minimal: shrinking was stopped before";
}

std::string seeds_in_words(unsigned failing) {
  return "fails with " + std::to_string(failing) + " of the seeds 1.." + std::to_string(kTriedSeeds);
}

void write_regress_file(const ShrinkResult& result, const std::string& program, const std::string& path) try {
  const sim::Scenario& shrunk = result.shrunk.scenario;
  const std::string story = checked_story(read_again(regress_text(result, program, path), path, shrunk), result.after);
  replace_regress_file(path, regress_text(result, program, path, server_versions(shrunk) + story));
} catch (const CutShort&) {
  replace_regress_file(path, regress_text(result, program, path));
}

std::optional<ShrinkResult> shrink_into_file(ShrinkRequest request, const std::string& program,
                                             const std::string& path) {
  std::optional<TimeLimit> limit;
  if (request.time) limit.emplace(*request.time);
  struct stat file {};
  const bool is_stream =
      path == "-" || path.starts_with("/dev/") || (stat(path.c_str(), &file) == 0 && !S_ISREG(file.st_mode));
  if (!is_stream)  // which gets only the result
    request.on_smaller = [&](const ShrinkResult& step) {
      replace_regress_file(path, regress_text(step, program, path));
    };
  std::optional<ShrinkResult> result = shrink_failure(request);
  if (result) write_regress_file(*result, program, path);
  return result;
}

}  // namespace tools
