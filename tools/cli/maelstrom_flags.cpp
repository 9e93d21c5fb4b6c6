#include "tools/cli/maelstrom_flags.hpp"

#include <algorithm>
#include <array>
#include <iostream>
#include <iterator>
#include <limits>

#include "sim/scenario/format_test.hpp"
#include "sim/scenario/workloads.hpp"
#include "tools/base/text_file.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/programs/maelstrom/nemesis.hpp"

namespace tools {
namespace {

constexpr std::array<std::string_view, 3> kLatencyShapes{"constant", "uniform", "exponential"};

void add_seconds(CLI::App& command, const char* names, core::Duration& value, double least, const char* help) {
  add_flag_with(command, names, "S", help, [&value, least](const std::string& flag, const std::string& text) {
    value = {static_cast<std::int64_t>(decimal_number(flag, text, "seconds", {least, 86'400}) * 1e9)};
  });
}

void append_names(const std::string& text, std::vector<std::string>& names) {
  for (std::string& name : sim::listed_words(text)) names.push_back(std::move(name));
}

// Names of all three flags make one list, as in Maelstrom.
void add_nodes(CLI::App& command, MaelstromFlags& test) {
  add_number(command, "--node-count", test.node_count, {1, 1'000}, "How many nodes: n0, n1, ...");
  add_flag_with(command, "--nodes", "NAMES", "The names of the nodes (default: n1,n2,n3,n4,n5)",
                [&test](const std::string&, const std::string& text) { append_names(text, test.nodes); });
  command
      .add_option(
          "-n,--node",
          [&test](const CLI::results_t& names) {
            test.nodes.insert(test.nodes.end(), names.begin(), names.end());
            return true;
          },
          "The name of one node; may be given several times")
      ->type_name("NAME")
      ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  add_flag_with(command, "--nodes-file", "FILE", "A file with the names of the nodes, one per line",
                [&test](const std::string& flag, const std::string& path) {
                  const std::size_t before = test.nodes.size();
                  append_names(read_text_file(path, 1, "it should have only the names of nodes"), test.nodes);
                  if (test.nodes.size() == before) wrong_usage(flag + ": " + path + " has no names; write one a line");
                });
}

void add_workload(CLI::App& command, MaelstromFlags& test) {
  add_choice(command, "-w,--workload", test.workload, named_itself(sim::workload_names()),
             "What clients do (default: lin-kv)");
  command.add_option("--bin", test.program, "The program that each node runs: a file, or a command such as python3")
      ->required();
  command.add_option("ARGS", test.arguments, "Arguments of the program, after --");
  add_nodes(command, test);
  add_seconds(command, "--time-limit", test.time_limit, 1,
              "Virtual seconds during which clients send requests (default: 60)");
  add_flag_with(command, "--rate", "R", "Operations per second, for all clients together (default: 5)",
                [&test](const std::string& flag, const std::string& text) {
                  test.rate = decimal_number(flag, text, "operations a second", {0, 1'000'000});
                });
  command
      .add_option("--concurrency", test.concurrency, "The number of clients: 10, or 2n for two per node (default: 1n)")
      ->type_name("N");
  add_choice(command, "--topology", test.topology, named_itself(sim::format::kTopologies),
             "Neighbours, for broadcast (default: grid)");
  add_number(command, "--key-count", test.key_count, {1, 1'000'000}, "Keys in use at a time (default: 10)");
  add_number(command, "--max-txn-length", test.max_txn_length, {1, 1'000},
             "The maximum number of operations in a transaction (default: 4)");
  add_number(command, "--max-writes-per-key", test.max_writes_per_key, {1, 1'000'000},
             "Writes to a key before a new key replaces it (default: 16)");
}

void add_faults(CLI::App& command, MaelstromFlags& test) {
  add_flag_with(command, "--latency", "MS", "Mean latency between two nodes, in milliseconds (default: 0)",
                [&test](const std::string& flag, const std::string& text) {
                  test.latency = core::Duration::ms(static_cast<std::int64_t>(whole_number(flag, text, 0, 60'000)));
                });
  add_choice(command, "--latency-dist", test.latency_shape, named_itself(kLatencyShapes),
             "The distribution of latencies (default: constant)");
  add_choices(command, "--nemesis", test.nemeses, kNemeses, "Faults to inject, separated by commas");
  add_seconds(command, "--nemesis-interval", test.nemesis_interval, 0.01, "Mean seconds between faults (default: 10)");
  add_flag_with(
      command, "--availability", "A", "The fraction of operations that must succeed: 0.9, or total",
      [&test](const std::string& flag, const std::string& text) {
        test.availability = text == "total" ? 1 : decimal_number(flag, text, "successes per operation", {0, 1});
      });
  add_consistency_models(command, test.consistency_model);
}

struct IdleFlag {
  const char *name, *value;  // value: empty if it has none
  const char* why;           // it has no effect
};

constexpr const char* kNoHosts = "the nodes are processes on this machine, and nobody logs in";
constexpr std::array<IdleFlag, 7> kIdleFlags{
    {{"--username", "USER", kNoHosts},
     {"--password", "PASS", kNoHosts},
     {"--ssh-private-key", "FILE", kNoHosts},
     {"--strict-host-key-checking", "", kNoHosts},
     {"--no-ssh", "", kNoHosts},
     {"--leave-db-running", "",
      "the programs live in virtual time, which ends with the test; --trace keeps what they did"},
     {"--logging-json", "", "there is no log; --json prints the verdict as JSON, and --trace writes the records"}}};

// Flags of Jepsen that mean nothing here. They are accepted, so that commands work as they stand, and not in the help.
void add_idle_flags(CLI::App& command) {
  for (const IdleFlag& flag : kIdleFlags) {
    const auto tell = [flag] { std::cerr << "bellwether: " << flag.name << " has no effect: " << flag.why << "\n"; };
    CLI::Option* option = *flag.value == '\0'
                              ? command.add_flag_callback(flag.name, tell)
                              : add_flag_with(command, flag.name, flag.value, "",
                                              [tell](const std::string&, const std::string&) { tell(); });
    option->group("");
  }
}

}  // namespace

void add_consistency_models(CLI::App& command, std::string& models) {
  add_choices(command, "--consistency-models", models, sim::format::kConsistencyModels,
              "The models that transactions must satisfy, separated by commas (default: strict-serializable)");
}

void add_maelstrom_flags(CLI::App& command, MaelstromFlags& test) {
  add_workload(command, test);
  add_faults(command, test);
  add_idle_flags(command);
}

}  // namespace tools
