#include "tools/programs/hosted/node_binary.hpp"

#include <bellwether/monitor.hpp>
#include <filesystem>
#include <fstream>
#include <set>

#include "core/base/bad_input.hpp"
#include "core/base/text_input.hpp"
#include "sim/programs/output/check_patterns.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/program_leaders.hpp"
#include "tools/base/input_place.hpp"
#include "tools/programs/hosted/node_loader.hpp"
#include "tools/programs/hosted/sanitizer.hpp"

namespace tools {
namespace {

// Empty if it is a command from the PATH.
std::string bytes_of_program(const std::string& path) {
  std::error_code any_text;
  if (!path.starts_with('/') || !std::filesystem::is_regular_file(path, any_text)) return "";
  return core::read_all(std::ifstream{path});
}

// The headers leave these texts in a binary that uses them.
bool has_note(const std::string& bytes, const char* name) {
  return bytes.find(std::string{"bellwether::"} + name + '\0') != std::string::npos;
}

// For the line that its Node::lead() logs; "": it never calls that.
std::string leader_pattern_of(const std::string& path, const std::string& bytes) {
  const bool plain = has_note(bytes, "Node::lead()");
  const bool with_epoch = has_note(bytes, "Node::lead(epoch)");
  if (plain && with_epoch) throw BadInput(path + " calls both lead() and lead(epoch); keep to one of them");
  if (with_epoch) return R"(^I lead epoch (?<epoch>\S+)$)";
  return plain ? "^I lead$" : "";
}

void read_notes(const std::string& bytes, sim::TestLoad& test) {
  if (has_note(bytes, "Monitor is defined")) test.has_monitor = true;
  if (has_note(bytes, "Node::save_later")) test.saves_later = true;
  if (has_note(bytes, "Node::deliver") && !judges_order(test)) test.judges_agreement = true;
}

// For the lines that its Node::suspect() and Node::trust() log.
void imply_suspicions(const std::string& bytes, sim::Observe& observe) {
  if (!observe.suspect.empty() || !has_note(bytes, "Node::suspect")) return;
  observe.suspect = "^I suspect (?<peer>.+)$";
  observe.trust = has_note(bytes, "Node::trust") ? "^I trust (?<peer>.+)$" : "";
  observe.implied_suspicions = true;
}

const LoadedNode& load_with_runtime(const std::string& path, const std::string& scenario_file) {
  const std::string runtime = has_sanitizer_runtime() ? "" : sanitizer_runtime_of(path);
  if (runtime.empty()) return load_node(path);
  if (!scenario_file.empty() && is_stream(scenario_file))
    throw BadInput(path + " is built with AddressSanitizer; save the scenario in a file, or set LD_PRELOAD=" + runtime);
  restart_with_sanitizer(runtime);
}

}  // namespace

std::vector<std::string> inspect_programs(sim::Scenario& scenario) {
  std::vector<std::string> warnings;
  std::set<std::string> paths;
  for (const std::string& command : scenario.test->program) paths.insert(sim::parse_command(command).value->front());
  scenario.test->in_process = paths.begin()->ends_with(".so");
  sim::Observe& observe = scenario.observe;
  for (const std::string& path : paths) {
    if (path.ends_with(".so") != scenario.test->in_process)
      throw BadInput("program: either all nodes are shared objects, or none; build the others in the same way");
    if (scenario.test->in_process) {
      const LoadedNode& loaded = load_with_runtime(path, scenario.file);
      if (loaded.monitor != nullptr && loaded.monitor->judges_end) scenario.test->monitor_judges_end = true;
      warnings.insert(warnings.end(), loaded.warnings.begin(), loaded.warnings.end());
    }
    const std::string bytes = bytes_of_program(path);
    read_notes(bytes, *scenario.test);
    imply_suspicions(bytes, observe);
    if (observes_leaders(scenario)) continue;
    observe.leader = leader_pattern_of(path, bytes);
    observe.implied_roles = observes_leaders(scenario);
    if (observe.implied_roles) observe.follower = "^I step down$";
  }
  if (!observes_leaders(scenario) && asks_for_leaders(scenario))
    throw BadInput(
        "a fault, request or expectation is about the leader, but which program leads is not known; add "
        "`observe: {leader: PATTERN}`, or call lead() in a node from <bellwether/node.hpp>");
  if (!observes_suspicions(scenario) && (scenario.expect.suspected_within || scenario.expect.false_suspicions))
    throw BadInput(
        "an expectation is about suspicions, but whom the programs suspect is not known; add "
        "`observe: {suspect: PATTERN}`, or call suspect() in a node from <bellwether/node.hpp>");
  if (scenario.disk_latency && !scenario.test->in_process && !simulates_files(scenario))
    warnings.emplace_back("disk: this has no effect on programs, unless a fault concerns their files; leave it out");
  sim::check_patterns(scenario);
  return warnings;
}

}  // namespace tools
