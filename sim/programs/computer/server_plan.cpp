#include "sim/programs/computer/server_plan.hpp"

#include <filesystem>
#include <map>
#include <set>
#include <sstream>

#include "core/base/bad_input.hpp"
#include "sim/base/text/words.hpp"
#include "sim/kernel/system/fixed_files.hpp"
#include "sim/kernel/system/here_alias.hpp"
#include "sim/kernel/tracee/launch.hpp"
#include "sim/kernel/tracee/search_path.hpp"
#include "sim/programs/actor/virtual_process.hpp"
#include "sim/programs/computer/copied_files.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/placeholders.hpp"

namespace tools::program {
namespace {

std::string how_to_install(const std::string& program) {
  static const std::map<std::string, std::string> kPackages{{"etcd", "etcd-server"},
                                                            {"postgres", "postgresql"},
                                                            {"initdb", "postgresql"},
                                                            {"etcdctl", "etcd-client"},
                                                            {"redis-server", "redis-server"},
                                                            {"redis-sentinel", "redis-sentinel"},
                                                            {"redis-cli", "redis-tools"},
                                                            {"nats-server", "nats-server"},
                                                            {"java", "default-jre-headless"},
                                                            {"node", "nodejs"},
                                                            {"python3", "python3"},
                                                            {"python", "python-is-python3"},
                                                            {"ruby", "ruby"},
                                                            {"memcached", "memcached"},
                                                            {"nginx", "nginx"},
                                                            {"mosquitto", "mosquitto"}};
  if (program.find('/') != std::string::npos) return "";
  const auto known = kPackages.find(program);
  if (known != kPackages.end()) return "; on Debian: apt-get install " + known->second;
  return "; install it, or give its path. On Debian, `apt-file search bin/" + program + "` names its package";
}

// Debian keeps the programs of PostgreSQL's server out of PATH.
std::string with_package_directories(std::string path) {
  std::error_code none;
  for (const auto& version : std::set<std::filesystem::path, std::greater<>>{
           std::filesystem::directory_iterator{"/usr/lib/postgresql", none}, {}})
    path += ":" + (version / "bin").native();
  return path;
}

// The caller's PATH, /usr/sbin, where Debian has some servers, and this program's directory. Slashes bring it to a
// round length: a program copies its environment, and the size of its heap decides when it collects garbage.
std::string search_path(const std::filesystem::path& own_program) {
  constexpr std::size_t kRound = 1024;
  std::string path =
      with_package_directories(programs_path() + ":/usr/sbin") + ":" + own_program.parent_path().native();
  path.append(kRound - (path.size() % kRound), '/');
  return path;
}

std::map<std::string, std::string> usual_variables(const std::filesystem::path& own_program) {
  return {{"PATH", search_path(own_program)},
          {"HOME", "/node"},
          {"TMPDIR", "/node"},
          {"USER", "node"},
          {"LANG", "C.UTF-8"},
          {"TZ", "UTC"},
          {"TERM", "dumb"},
          {"NO_COLOR", "1"},
          {"PYTHONDONTWRITEBYTECODE", "1"},
          {"PYTHONFAULTHANDLER", "1"},
          {"RUST_BACKTRACE", "1"},
          {"RUST_LIB_BACKTRACE", "0"},
          {"ERL_AFLAGS", kErlangFlags},
          {"LSAN_OPTIONS", "detect_leaks=0"},
          {"DOTNET_EnableDiagnostics", "0"}};
}

// The name, the PATH and the result are as the server sees them.
std::string find_shown_program(const HereAlias& here, const std::string& name, const std::string& path) {
  const auto real = [&](const std::filesystem::path& shown) {
    return here.real(HereAlias::covers(shown.native()) ? shown.lexically_normal() : shown);
  };
  if (name.starts_with('/')) {
    find_program(real(name), nullptr);
    return name;
  }
  std::istringstream directories{path};
  std::error_code skipped;
  for (std::string one; std::getline(directories, one, ':');) {
    const std::filesystem::path file = std::filesystem::absolute(std::filesystem::path{one} / name, skipped);
    if (access(real(file).c_str(), X_OK) == 0 && !std::filesystem::is_directory(real(file), skipped)) return file;
  }
  return find_program(name, path.c_str());  // says why not
}

// As in `server: [python3, node.py]`.
bool is_argument(const std::string& line, const std::vector<std::string>& servers) {
  const auto is_word = [](const std::string& one) { return one.find(' ') == std::string::npos; };
  return std::ranges::count(servers, line) > 0 && line != servers.front() && std::ranges::all_of(servers, is_word);
}

std::map<std::string, std::string> variables_of(const sim::Scenario& scenario, core::Member member) {
  std::map<std::string, std::string> variables = usual_variables(std::filesystem::read_symlink("/proc/self/exe"));
  variables["HOSTNAME"] = scenario.group.members[member].name;
  for (const auto& [key, value] : scenario.servers->nodes[member].env)
    variables[expanded_for(scenario, member, key)] = expanded_for(scenario, member, value);
  return variables;
}

}  // namespace

sim::ThreadSwitches switches_of(const sim::Scenario& scenario, core::Member member) {
  sim::ThreadSwitches threads = scenario.test->threads;
  if (threads.node != core::kNobody && threads.node != member) threads.share_ppm = 0;
  return threads;
}

const std::string& program_of(const sim::Scenario& scenario, core::Member member) {
  const std::vector<std::string>& commands = scenario.test->program;
  return commands[commands.size() == 1 ? 0 : member];
}

std::string expanded_for(const sim::Scenario& scenario, core::Member member, const std::string& text) {
  return sim::replaced(sim::expand_placeholders(text, scenario.group, member), sim::kHerePlaceholder, HereAlias::kName);
}

ServerPlan::Command command_for(const sim::Scenario& scenario, core::Member member, const std::string& line) {
  const std::string& name = scenario.group.members[member].name;
  const std::string listed = sim::with_listed_arguments(line, scenario.group, member);
  const auto parsed = sim::parse_command(expanded_for(scenario, member, listed));
  if (!parsed.value) throw BadInput(name + ": " + parsed.problem);
  ServerPlan::Command words = *parsed.value;
  std::string& program = words.front();
  if (program == "bellwether") program = std::filesystem::read_symlink("/proc/self/exe");
  try {
    const bool in_directory = !program.starts_with('/') && program.find('/') != std::string::npos;
    program = in_directory ? std::string{kNodeDirectory} + "/" + program
                           : find_shown_program(HereAlias{scenario.servers->here}, program,
                                                variables_of(scenario, member)["PATH"]);
  } catch (const ProgramError& error) {
    if (is_argument(line, scenario.servers->nodes[member].commands))
      throw BadInput(name + ": there is no program " + program + "; " + std::string{sim::kListOfServers});
    throw BadInput(name + ": " + error.what() + how_to_install(program));
  }
  return words;
}

ServerPlan server_plan(const sim::Scenario& scenario, core::Member member) {
  const sim::Servers& servers = *scenario.servers;
  const sim::ServerSetup& node = servers.nodes[member];
  const auto expand = [&](const std::string& text) { return expanded_for(scenario, member, text); };
  ServerPlan plan;
  for (const std::string& line : node.commands) plan.servers.push_back(command_for(scenario, member, line));
  for (const std::string& line : node.setup) plan.setup.push_back(command_for(scenario, member, line));
  for (const auto& [type, line] : servers.requests) plan.requests[type] = command_for(scenario, member, line);
  if (has_clients(scenario) && plan.requests.empty())
    plan.adapter = command_for(scenario, member, program_of(scenario, member));
  for (const std::string& file : scenario.observe.files) plan.log_files.push_back(expand(file));
  for (const auto& [key, value] : variables_of(scenario, member)) plan.environment.emplace_back(key + "=") += value;
  for (const auto& [file, text] : node.files) plan.files.written.emplace_back(expand(file), expand(text));
  std::vector<std::string> copies = node.copy;
  for (std::string& path : copies)
    path = sim::replaced(sim::expand_placeholders(path, scenario.group, member), sim::kHerePlaceholder, ".");
  plan.files.copied = copied_files(servers.here, copies);
  plan.files.needs_setup = !plan.setup.empty();
  return plan;
}

}  // namespace tools::program
