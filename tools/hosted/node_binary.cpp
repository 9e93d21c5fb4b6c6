#include "tools/hosted/node_binary.hpp"

#include <filesystem>
#include <set>

#include "core/base/bad_input.hpp"
#include "sim/observe/observer.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/program_leaders.hpp"
#include "tools/hosted/node_loader.hpp"

namespace tools {
namespace {

// For the line that its Node::lead() logs; "": it never calls that.
std::string leader_pattern_of(const std::string& path) {
  if (std::error_code any_text; !path.starts_with('/') || !std::filesystem::is_regular_file(path, any_text)) return "";
  const std::string bytes = bytes_of_file(path);
  const auto has = [&](const std::string& text) { return bytes.find(text) != std::string::npos; };
  const auto has_note = [&](const char* arguments) {
    return has(std::string{"bellwether::Node::lead"} + arguments + '\0');
  };
  bool plain = has_note("()");
  bool with_epoch = has_note("(epoch)");
  // The header of 0.3.0 puts its notes into the section .comment. If that is stripped, the text of the line is left.
  // The compiler may have cut it into words of four or eight bytes.
  if (!plain && !with_epoch && !has(".comment") && has("add this type to BELLWETHER_NODE")) {
    with_epoch = has("I lead e");
    plain = !with_epoch && has("I le");
  }
  if (plain && with_epoch) throw BadInput(path + " calls both lead() and lead(epoch); keep to one of them");
  if (with_epoch) return R"(^I lead epoch (?<epoch>\S+)$)";
  return plain ? "^I lead$" : "";
}

}  // namespace

void inspect_programs(sim::Scenario& scenario) {
  std::set<std::string> paths;
  for (const std::string& command : scenario.test->program) paths.insert(sim::parse_command(command).value->front());
  scenario.test->in_process = paths.begin()->ends_with(".so");
  sim::Observe& observe = scenario.observe;
  for (const std::string& path : paths) {
    if (path.ends_with(".so") != scenario.test->in_process)
      throw BadInput("program: either all nodes are shared objects, or none; build the others in the same way");
    if (scenario.test->in_process) load_node(path);
    if (observes_leaders(scenario)) continue;
    observe.leader = leader_pattern_of(path);
    observe.implied_roles = observes_leaders(scenario);
    if (observe.implied_roles) observe.follower = "^I step down$";
  }
  if (!observes_leaders(scenario) && asks_for_leaders(scenario))
    throw BadInput(
        "a fault or expectation is about the leader, but which program leads is not known; add "
        "`observe: {leader: PATTERN}`, or call lead() in a node from <bellwether/node.hpp>");
  const sim::Observer checks_patterns{scenario};
}

}  // namespace tools
