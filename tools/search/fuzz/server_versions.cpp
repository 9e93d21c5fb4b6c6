#include "tools/search/fuzz/server_versions.hpp"

#include <set>

#include "core/base/bad_input.hpp"
#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/words.hpp"
#include "sim/programs/computer/computers.hpp"
#include "sim/run/world/replay.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/servers.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace tools {
namespace {

struct FirstLine final : core::RecordSink {
  void on(const core::Record& record) override {
    if (record.kind == core::Kind::log && text.empty()) text = record.more->text;
    if (record.kind == core::Kind::violation) succeeded = record.more->fact == sim::kRegularEnd;
  }

  std::string text;
  bool succeeded = false;
};

// Not on the real machine, since a program that does not know the flag may start to serve.
std::string version_of(const std::string& program, const sim::Scenario& scenario, sim::ServerSetup node) try {
  node.commands = {command_line({program, "--version"})};
  node.setup.clear();
  node.after.clear();
  sim::Servers servers;
  servers.nodes.resize(scenario.group.size());
  servers.nodes.front() = std::move(node);
  servers.here = scenario.servers->here;
  sim::Scenario probe;
  probe.group = scenario.group;
  probe.duration = core::Duration::ms(500);
  probe.servers = std::make_shared<const sim::Servers>(std::move(servers));
  probe.test.emplace().test.clear();
  FirstLine line;
  const std::array<core::RecordSink*, 1> sinks{&line};
  sim::replay(without_options(probe), 1, sinks);
  return line.succeeded && line.text.find_first_of("0123456789") != std::string::npos ? cut(line.text, 80) : "";
} catch (const BadInput&) {  // `setup` makes it
  return "";
}

std::string checksum_of(const std::filesystem::path& file) try {
  std::error_code any_text;
  if (!std::filesystem::is_regular_file(file, any_text)) return "";
  const CommandResult sum = run_command({"sha256sum", file}, "/", [] {});
  return sum.code == 0 ? "SHA-256 " + sum.output.substr(0, 16) + "..." : "";
} catch (const BadInput&) {
  return "";
}

}  // namespace

std::string server_versions(const sim::Scenario& scenario) {
  if (!scenario.servers) return "";
  const std::filesystem::path here = scenario.servers->here;
  std::set<std::string> seen;
  std::string text;
  const auto add = [&](const std::filesystem::path& file, const std::string& version) {
    if (!version.empty()) text += "Version of " + file.filename().string() + ": " + version + "\n";
  };
  for (const sim::ServerSetup& node : scenario.servers->nodes)
    for (const std::string& command : node.commands) {
      const std::vector<std::string> words = sim::parse_command(command).value.value_or(std::vector<std::string>{});
      for (const std::string& word : words) {
        if (!seen.insert(word).second) continue;
        if (&word == words.data()) add(word, version_of(word, scenario, node));
        add(word, checksum_of(here / sim::replaced(word, sim::kHerePlaceholder, ".")));
      }
    }
  return text;
}

}  // namespace tools
