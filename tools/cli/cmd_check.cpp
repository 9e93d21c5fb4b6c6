// The flags of `check`.
#include <algorithm>
#include <memory>

#include "tools/search/check/check_groups.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"

namespace tools {
namespace {

bool is_given(const CLI::Option* option) {
  return option->count() > 0;
}

void add_bound_flags(CLI::App& command, sim::Bounds& bounds) {
  constexpr std::uint64_t most = 1'000;
  constexpr Limits limits{0, most};
  add_number(command, "--crashes", bounds.crashes, limits, "How many crashes may occur (default: 1)");
  add_number(command, "--losses", bounds.losses, limits, "How many messages may be lost (default: 1)");
  add_number(command, "--duplicates", bounds.duplicates, limits, "How many messages may arrive twice (default: 0)");
  add_number(command, "--suspicions", bounds.suspicions, limits, "How often a live node may be suspected (default: 2)");
  add_number(command, "--hangs", bounds.hangs, limits,
             "How many disks may stop syncing; a crash then loses what they have written (default: 0)");
  add_number(command, "--leaves", bounds.leaves, limits,
             "How often a node may leave the group, and then join again (default: 0)");
  command
      .add_flag("--replace", bounds.replace, "A new member with an empty disk may take the place of one that has left")
      ->needs("--leaves");
  add_number(command, "--submits", bounds.submits, limits, "How many events are submitted (default: 2)");
  add_flag_with(command, "--late", "N|any",
                "How many links may deliver later than others; `any`: messages arrive in any order (default: 0)",
                [&bounds](const std::string& flag, const std::string& text) {
                  bounds.late =
                      text == "any" ? sim::Bounds::kAny : static_cast<unsigned>(whole_number(flag, text, 0, most));
                });
  add_number(command, "--together", bounds.together, limits,
             "How many of these faults and events one run may have in total (default: all)");
  add_number(command, "--epochs", bounds.epochs, {1}, "The highest epoch that is explored (default: 3)");
  command.add_flag("--anytime", bounds.anytime, "Faults may occur at any time, not only while the group is idle");
}

}  // namespace

void add_check(CLI::App& command, Invocation& invocation) {
  constexpr std::uint64_t max_depth = 1'000'000'000;
  const auto options = std::make_shared<CheckOptions>();
  options->program = invocation.program;
  CLI::Option* file = command.add_option("FILE", options->file, "Take the group from this scenario");
  add_number(command, "--nodes", options->nodes, {1, sim::kMostExplored}, "The size of the group (default: 3)")
      ->excludes(file);
  add_bound_flags(command, options->bounds);
  const auto of_scope = command.get_options();
  add_number(command, "--depth", options->limits.depth, {1, max_depth}, "The maximum number of steps in one run");
  add_number(command, "--max-states", options->limits.states, {1},
             "The maximum number of stored states (default: 100,000,000)");
  add_duration(command, "--time", options->time, "Stop after this real time");
  command
      .add_option("--shard", options->shard, "Run only shard I of N, counted from 1; */N takes I from the environment")
      ->type_name("I/N");
  add_number(command, "-j", options->threads, {1, kMaxThreads}, "Threads; at most 8 are used (default: one per core)");
  command.add_option("-o,--out", options->out, "The file for a counterexample")->type_name("OUT");
  const auto of_search = command.get_options();
  command.add_option("--merge", options->merge, "Merge the --json outputs of all shards")->type_name("FILE");
  command.add_flag("--json", options->json, "Print the result as one JSON document");
  command.footer(
      "Without a file or bounds, three searches: the bounds above; and three and four nodes with --together 3, where\n"
      "a message may also arrive twice or late, a disk hang, and a node leave and be replaced.\n"
      "Examples:\n"
      "  bellwether check --time 60s                     as much of these as a minute allows\n"
      "  bellwether check --losses 0 --submits 1         everything within these bounds, in a few seconds\n"
      "  bellwether check --hangs 1 --losses 0           crashes that lose writes, with inputs taken meanwhile\n"
      "  bellwether check --leaves 1 --suspicions 0      a node leaves the group, and joins again\n"
      "  bellwether check --nodes 4 --together 4         any four of the six faults and events\n"
      "  bellwether check group.yaml --time 60s          a group with other settings\n"
      "  bellwether check --submits 3 --shard 3/8 --json > 3.json    shard 3 of 8, on its own machine\n"
      "  bellwether check --merge ?.json                 one verdict for all shards\n"
      "Shards overlap: each of eight does about a third of the work.\n"
      "A counterexample is shrunk and written as a scenario file with `steps` for `run` and `explain`;\n"
      "the default for -o is check-INVARIANT.yaml.\n"
      "Exit codes: 0 nothing found, exhausted or not; 1 a counterexample, 2 bad usage or input, 130 interrupted.");
  command.callback([options, of_scope, of_search, &invocation] {
    options->has_own_scope = std::ranges::any_of(of_scope, is_given);
    if (!options->merge.empty() && std::ranges::any_of(of_search, is_given))
      throw BadInput("--merge: searches nothing, so it takes no other flag than --json");
    invocation.exit_code = options->merge.empty() ? check_groups(*options) : check_shards(*options);
  });
}

}  // namespace tools
