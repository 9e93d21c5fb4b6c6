// `live`: runs scenarios in real time, with a process for each node.
#include <memory>

#include "tools/cli/base/cmd_run.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/live/emulator/live_job.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace tools {

void add_live(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<RunOptions>();
  options->program = invocation.program;
  options->mode = Mode::live;
  options->threads = 1;
  add_scenario_flags(command, *options);
  add_number(command, "-j", options->threads, {1, kMaxThreads},
             "Parallel runs; they slow each other down (default: 1)");
  add_program_flag(command, options->tested);
  add_store_flag(command, *options);
  add_choice(command, "--wire", options->json_wire, {{"binary", false}, {"json", true}},
             "The format of messages between members (default: binary)");
  command
      .add_option("--keep", options->keep,
                  "Keep the data of all nodes in this new directory (default: keep only that of failed runs)")
      ->type_name("DIR");
  command.footer(
      "A built-in node is a process on 127.0.0.1 with its own data. A crash is SIGKILL, a pause is SIGSTOP; the nodes\n"
      "themselves delay, lose and cut messages, so root is not needed. Invariants and verdict are those of\n"
      "`run`. A trace has a `drop` record for each message that the scenario's links lost or stopped. A message that\n"
      "was really lost, because a process died before it had read or written it, has a `send` record only.\n"
      "Their loss is applied above TCP; scenarios/servers/lossy-leader.yaml loses real packets.\n"
      "Programs and servers run in namespaces, behind a switch that plays the links. What cannot be played is named.\n"
      "Examples:\n"
      "  bellwether live scenarios/live/leader-crash.yaml                     one run, with its timeline\n"
      "  bellwether live scenarios/live/*.yaml                                one line for each file\n"
      "  bellwether live scenarios/live/zombie.yaml --trace run.jsonl         every record of all processes, in order\n"
      "  bellwether live scenarios/live/partition.yaml --wire json            members send each other JSON\n"
      "  bellwether live scenarios/live/flapping.yaml --keep saved            keeps recordings for `replay`\n"
      "  bellwether live scenarios/servers/bully.yaml --set duration=12s      real servers on the real kernel\n"
      "Exit codes: 0 all passed, 1 an invariant or expectation failed, 2 bad usage or input, 130 interrupted.");
  command.callback([options, &invocation] {
    std::vector<sim::Scenario> scenarios = load_to_run(*options);
    const bool has_programs = std::ranges::any_of(scenarios, [](const auto& one) { return one.test.has_value(); });
    if (has_programs && !options->keep.empty()) wrong_usage("--keep is for built-in nodes; use --store");
    if (!has_programs && !options->store.empty()) wrong_usage("--store is for programs and servers; use --keep");
    check_playable(scenarios);
    attach_programs(scenarios, options->tested, {.store = options->store, .mode = Mode::live});
    const auto runner = [built_in = live_runner(*options)](const Job& job, std::span<core::RecordSink* const> sinks) {
      return job.scenario->test ? run_job(job, sinks) : built_in(job, sinks);
    };
    invocation.exit_code = run_scenarios(scenarios, *options, runner);
  });
}

}  // namespace tools
