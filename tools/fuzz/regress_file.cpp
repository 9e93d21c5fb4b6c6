#include "tools/fuzz/regress_file.hpp"

#include <filesystem>
#include <variant>

#include "sim/scenario/decode.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/style.hpp"
#include "tools/explain/explain.hpp"
#include "tools/fuzz/program_paths.hpp"
#include "tools/fuzz/server_versions.hpp"
#include "tools/jobs/repeat_command.hpp"

namespace tools {
namespace {

constexpr std::size_t kCommentWidth = 116;

// The shrunk scenario with the name of its file.
sim::Scenario named(const ShrinkResult& result, const std::string& path) {
  sim::Scenario scenario = result.shrunk.scenario;
  scenario.file = path;
  scenario.name = std::filesystem::path(path).stem().string();
  name_commands_from(path, scenario);
  return scenario;
}

// The events that led to the failure, as `explain` tells them.
std::string story(const sim::Scenario& scenario, const sim::Failure& failure) {
  std::string text;
  for (const Explanation& explanation : explain(scenario, scenario.seed))
    if (explanation.invariant == failure.signature)
      for (const std::string& line : lines_of(explanation, kCommentWidth)) text += line + "\n";
  return text;
}

void check_fails_again(const std::string& text, const std::string& path, const ShrinkResult& result) {
  const sim::Failure& failure = result.after;
  auto decoded = sim::decode(text, path);
  auto* const scenario = std::get_if<sim::Scenario>(&decoded);
  if (scenario != nullptr) {
    scenario->expect.command = result.shrunk.scenario.expect.command;
    scenario->command_launcher = result.shrunk.scenario.command_launcher;
  }
  if (scenario != nullptr && scenario->test) {
    const sim::TestLoad& given = *result.shrunk.scenario.test;
    scenario->test->program = given.program;  // with whole paths
    scenario->test->launcher = given.launcher;
    scenario->test->in_process = given.in_process;
    scenario->observe = result.shrunk.scenario.observe;
    scenario->servers = result.shrunk.scenario.servers;
    for (std::size_t i = 0; i < scenario->faults.size(); ++i)
      if (is_use(scenario->faults[i].action)) scenario->faults[i].action = result.shrunk.scenario.faults.at(i).action;
  }
  const auto again = scenario != nullptr ? sim::try_out(*scenario, scenario->seed) : std::nullopt;
  if (again && is_same(failure, *again)) return;
  const std::string what = scenario == nullptr ? describe(std::get<1>(decoded).front(), path)
                           : again             ? "it fails by " + again->signature
                                               : "it passes";
  throw BadInput("bellwether: the shrunk scenario is not the same when it is read again: " + what +
                 "; this is a bug of bellwether, please report it with the file that you shrink; nothing is written");
}

}  // namespace

std::string size_in_words(const sim::Scenario& scenario) {
  const sim::Size size = sim::size_of(scenario);
  const auto counted = [](std::size_t count, const std::string& thing) {
    return std::to_string(count) + " " + thing + (count == 1 ? "" : "s");
  };
  std::string text = counted(size.nodes, "node");
  if (size.faults > 0) text += ", " + counted(size.faults, "fault");
  if (size.sends > 0) text += ", " + counted(size.sends, node_traits(scenario).serve_requests ? "request" : "send");
  if (size.fates > 0) text += ", " + counted(size.fates, "message") + " lost or late";
  if (size.steps > 0) text += ", " + counted(size.steps, "step");
  return text;
}

std::string minimality_in_words(const sim::Shrunk& shrunk) {
  return shrunk.one_minimal ? "1-minimal: no single part can be left out"
                            : "not proved minimal: shrinking was stopped before";
}

std::string regress_file(const ShrinkResult& result, const std::string& program, const std::string& path) {
  const sim::Scenario scenario = named(result, path);
  const std::string told = story(result.shrunk.scenario, result.after);
  const std::string comment = "Fails by " + result.after.signature + ": " + result.after.detail + "\n" +
                              size_in_words(scenario) + "; " + minimality_in_words(result.shrunk) + ".\n" +
                              server_versions(result.shrunk.scenario) + (told.empty() ? "" : "\n" + told) +
                              "\nTo see it again: " + repeat_command(program, {&scenario, scenario.seed});
  return scenario_yaml(scenario, comment);
}

void write_regress_file(const ShrinkResult& result, const std::string& program, const std::string& path) {
  const Uninterrupted finishing;
  const std::string text = regress_file(result, program, path);
  check_fails_again(text, path, result);
  OutputFile file(path);
  file.write(text);
  file.commit();
}

}  // namespace tools
