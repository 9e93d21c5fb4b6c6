#include "tools/programs/maelstrom/maelstrom_test.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "sim/scenario/test_scenario.hpp"
#include "tools/base/flag_values.hpp"
#include "tools/programs/maelstrom/nemesis.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace tools {
namespace {

using core::Duration;

std::uint32_t clients_in(const std::string& text, std::uint64_t nodes) {
  const bool each = text.ends_with('n');
  const std::uint64_t count = whole_number("--concurrency", each ? text.substr(0, text.size() - 1) : text, 1, 10'000);
  return static_cast<std::uint32_t>(each ? count * nodes : count);
}

sim::Latency latency_of(const MaelstromFlags& flags) {
  using Shape = sim::Latency::Shape;
  if (flags.latency_shape == "uniform") return {Shape::uniform, {}, flags.latency * 2};
  if (flags.latency_shape == "exponential") return {Shape::exponential, flags.latency, {}};
  return {Shape::fixed, flags.latency, {}};
}

std::vector<std::string> node_names(const MaelstromFlags& flags) {
  if (flags.node_count == 0 && !flags.nodes.empty()) return flags.nodes;
  if (flags.node_count == 0) return {"n1", "n2", "n3", "n4", "n5"};
  std::vector<std::string> names;
  for (std::uint64_t i = 0; i < flags.node_count; ++i) names.push_back("n" + std::to_string(i));
  return names;
}

// Maelstrom takes the name of a file. Here it may also be a command, such as python3.
std::string program_of(const MaelstromFlags& flags) {
  std::error_code error;  // there is none of that name
  const bool here =
      flags.program.find('/') == std::string::npos && std::filesystem::is_regular_file(flags.program, error);
  return (here ? "./" : "") + flags.program;
}

Duration interval_of(const MaelstromFlags& flags) {
  constexpr double kNever = 1e-6;  // operations a second
  return flags.rate < kNever ? Duration::forever() : Duration{static_cast<std::int64_t>(1e9 / flags.rate)};
}

}  // namespace

sim::Scenario scenario_of(const MaelstromFlags& flags, std::uint64_t seed) {
  std::vector<std::string> command = flags.arguments;
  command.insert(command.begin(), program_of(flags));
  const std::vector<std::string> nodes = node_names(flags);
  std::vector<core::MemberInfo> members;
  for (const std::string& name : nodes) members.push_back({name, {0, members.size() + 1}, 0});
  const sim::TestLoad test{.program = {command_line(command)},
                           .launcher = nullptr,
                           .test = flags.workload,
                           .interval = interval_of(flags),
                           .start = {},
                           .stop = flags.time_limit,
                           .concurrency = clients_in(flags.concurrency, nodes.size()),
                           .topology = flags.topology,
                           .total_availability = flags.availability == 1,
                           .consistency_model = flags.consistency_model,
                           .key_count = static_cast<std::uint32_t>(flags.key_count),
                           .max_txn_length = static_cast<std::uint32_t>(flags.max_txn_length),
                           .max_writes_per_key = static_cast<std::uint32_t>(flags.max_writes_per_key)};
  sim::Scenario scenario = sim::test_scenario(std::move(members), test);
  scenario.name = flags.workload;
  scenario.seed = seed;
  scenario.network = {.latency = latency_of(flags), .loss_ppm = 0};
  scenario.faults = nemesis_faults(flags, nodes.size(), seed);
  scenario.duration = flags.time_limit + Duration::s(25);  // Maelstrom's time for the last reads
  scenario.duration = plan_of(scenario).run_length();      // less if there are none
  return scenario;
}

}  // namespace tools
