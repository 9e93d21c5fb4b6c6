#include "tools/hosted/node_binary.hpp"

#include <dlfcn.h>
#include <link.h>

#include <bit>
#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>
#include <set>
#include <span>
#include <sstream>

#include "core/base/bad_input.hpp"
#include "sim/observe/observer.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/program_leaders.hpp"

namespace tools {
namespace {

// For the line that its Node::lead() logs; "": it never calls that.
std::string leader_pattern_of(const std::string& path) {
  if (std::error_code any_text; !path.starts_with('/') || !std::filesystem::is_regular_file(path, any_text)) return "";
  std::ostringstream bytes;
  bytes << std::ifstream{path, std::ios::binary}.rdbuf();
  const auto has_note = [&](const char* arguments) {
    return bytes.view().find((std::string{"bellwether::Node::lead"} + arguments) + '\0') != std::string_view::npos;
  };
  const bool plain = has_note("()");
  const bool with_epoch = has_note("(epoch)");
  if (plain && with_epoch) throw BadInput(path + " calls both lead() and lead(epoch); keep to one of them");
  if (with_epoch) return R"(^I lead epoch (?<epoch>\S+)$)";
  return plain ? "^I lead$" : "";
}

std::mutex segments_mutex;
std::map<const char*, std::string> first_contents;  // of writable segments, by their address

void remember_globals(std::string path) {
  const auto visit = [](dl_phdr_info* object, std::size_t /*size*/, void* wanted) {
    if (*static_cast<std::string*>(wanted) != object->dlpi_name) return 0;
    for (const auto& segment : std::span{object->dlpi_phdr, object->dlpi_phnum}) {
      const auto* begin = std::bit_cast<const char*>(object->dlpi_addr + segment.p_vaddr);
      if (segment.p_type == PT_LOAD && (segment.p_flags & PF_W) != 0)
        first_contents.try_emplace(begin, begin, segment.p_memsz);
    }
    return 1;
  };
  const std::scoped_lock lock{segments_mutex};
  dl_iterate_phdr(visit, &path);
}

}  // namespace

bool globals_have_changed() {
  const std::scoped_lock lock{segments_mutex};
  return std::ranges::any_of(first_contents, [](const auto& segment) {
    return std::string_view{segment.first, segment.second.size()} != segment.second;
  });
}

const bellwether::abi::Entry& load_node(const std::string& path) {
  void* const object = dlopen(path.c_str(), RTLD_NOW);
  if (object == nullptr) throw BadInput(std::string{dlerror()} + "; build it with c++ -std=c++20 -shared -fPIC");
  void* const entry = dlsym(object, "bellwether_node_1");
  if (entry == nullptr) throw BadInput(path + " has no node; end its source with BELLWETHER_NODE(YourClass, ...)");
  return *reinterpret_cast<const bellwether::abi::Entry* (*)()>(entry)();
}

void inspect_programs(sim::Scenario& scenario) {
  std::set<std::string> paths;
  for (const std::string& command : scenario.test->program) paths.insert(sim::parse_command(command).value->front());
  scenario.test->in_process = paths.begin()->ends_with(".so");
  sim::Observe& observe = scenario.observe;
  for (const std::string& path : paths) {
    if (path.ends_with(".so") != scenario.test->in_process)
      throw BadInput("program: either all nodes are shared objects, or none; build the others in the same way");
    if (scenario.test->in_process) {
      load_node(path);
      remember_globals(path);
    }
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
