// The flags of `fuzz`.
#include <memory>

#include "sim/scenario/format_test.hpp"
#include "sim/scenario/workloads.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/cli/maelstrom_flags.hpp"
#include "tools/search/fuzz/fuzz.hpp"

namespace tools {

void add_fuzz(CLI::App& command, Invocation& invocation) {
  constexpr std::uint64_t max_runs = 1'000'000'000, max_kept = 1'000;
  const auto options = std::make_shared<FuzzOptions>();
  options->program = invocation.program;
  command.add_option("FILE", options->file, "Run this scenario and variations of it, instead of random ones");
  add_number(command, "--runs", options->runs, {1, max_runs},
             "The number of runs (default without --time: 1000, or 100 for programs)");
  add_duration(command, "--time", options->time, "Start no run, and stop shrinking, after this real time");
  add_number(command, "--seed", options->seed, {}, "Seed of the first run; later runs count up (default: 1)");
  command
      .add_option("--shard", options->shard, "Run only shard I of N, counted from 1; */N takes I from the environment")
      ->type_name("I/N");
  command.add_option("--out", options->out, "Directory for the results (default: fuzz-out)")->type_name("DIR");
  command.add_option("--merge", options->merge, "Merge the results of all shards in DIR, and run nothing")
      ->type_name("DIR");
  add_number(command, "--keep", options->keep, {1, max_kept},
             "How many failing runs with the same signature are saved as files (default: 1)");
  command.add_flag("--learn", options->learn,
                   "Return to rare states, messages and log lines, and inject new faults there");
  command.add_flag("--first", options->first, "Stop at the first run that fails; with --keep N at the Nth");
  command.add_flag("--no-shrink", options->as_drawn, "Save failing scenarios without shrinking them");
  command.add_flag("--details", options->details, "Also print the counts of faults, records and tested rules");
  command.add_flag("--json", options->json, "Print the report as one JSON document");
  command.add_option("--junit", options->junit, "Write the results as JUnit XML, for CI")->type_name("FILE");
  add_set_flag(command, options->overrides);
  add_threads(command, options->threads);
  command
      .add_option("--program", options->tested,
                  "The command line of the program or server to test; overrides the one in FILE")
      ->type_name("CMD");
  add_choice(command, "-w,--workload", options->workload, named_itself(sim::workload_names()),
             "With --program: what clients do (default: broadcast)");
  add_number(command, "--node-count", options->nodes, {1, 1'000},
             "With --program: the number of nodes, named n0, n1, ... (default: 2 to 5)");
  add_consistency_models(command, options->models);
  command.add_flag("--crashes", options->crashes,
                   "Programs or servers also crash and restart; they lose their memory but keep their files");
  command.add_flag("--power-loss", options->power_loss,
                   "As --crashes, and some crashes lose the writes that were not synced");
  command
      .add_option("--faults", options->faults,
                  "For programs and servers: draw only these kinds of fault, as in crash,pause or delay,reorder")
      ->type_name("KINDS");
  command.add_flag("--fresh-starts", options->fresh_starts,
                   "Reuse no loaded program and no result of `setup` from an earlier run");
  command.add_flag(
      "--shuffle", options->shuffle,
      "With a FILE of programs or servers: each run has a few of its faults, in any order and on any nodes");
  command.footer(
      "Examples:\n"
      "  bellwether fuzz --time 60s                       as many runs as a minute allows\n"
      "  bellwether fuzz --time 60s --learn               smaller runs, and more of them near rare states\n"
      "  bellwether fuzz --time 60s --learn --first       ... until one fails\n"
      "  bellwether fuzz --seed 4711 --runs 1             reproduce one run\n"
      "  bellwether fuzz scenarios/chain.yaml --runs 500  variations of a scenario\n"
      "  bellwether fuzz --program 'python3 mine.py' -w broadcast --runs 200    tests your program\n"
      "  bellwether fuzz scenarios/servers/operated.yaml --shuffle              a campaign against real servers\n"
      "  bellwether fuzz --runs 200000 --shard 3/8 --out results    shard 3 of 8, on its own machine\n"
      "  bellwether fuzz --merge results                  one report for all shards\n"
      "FILE is first run as written. Its variations drop some expectations (tools/docs/fuzzing.md).\n"
      "Programs must survive lost, late and reordered messages, partitions, pauses and wrong clocks. They crash with\n"
      "--crashes, --power-loss or --faults, or if FILE has a crash. All faults end before the test does.\n"
      "With programs, the search stops at the first run that fails; with --keep N, at the Nth.\n"
      "Without --shard, a Slurm task, an Open MPI or MPICH rank or the like runs one shard; --shard 1/1 runs all.\n"
      "Exit codes: 0 no run failed, 1 one did, 2 bad usage or missing shards, 130 interrupted.");
  command.callback([options, &invocation] { invocation.exit_code = fuzz(*options); });
}

}  // namespace tools
