#include "tools/programs/launch/test_programs.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <utility>
#include <variant>

#include "sim/judge/facts/run_facts.hpp"
#include "sim/judge/histories/check.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/programs/actor/virtual_process.hpp"
#include "sim/programs/clients/history_problems.hpp"
#include "sim/programs/clients/maelstrom_clients.hpp"
#include "sim/programs/computer/terminal_text.hpp"
#include "sim/programs/debug/breakpoint.hpp"
#include "sim/programs/live/live_computers.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/run/record/timeline.hpp"
#include "sim/run/world/programs.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/mean_latency.hpp"
#include "sim/scenario/program_leaders.hpp"
#include "sim/scenario/request_commands.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/workloads.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/run_folder.hpp"
#include "tools/base/style.hpp"
#include "tools/base/terminal.hpp"
#include "tools/programs/hosted/hosted_nodes.hpp"
#include "tools/programs/hosted/node_binary.hpp"
#include "tools/programs/launch/built_in_nodes.hpp"
#include "tools/programs/launch/commands.hpp"
#include "tools/programs/launch/judging_command.hpp"
#include "tools/programs/launch/live_limits.hpp"
#include "tools/programs/launch/no_clients.hpp"
#include "tools/programs/launch/shared_setups.hpp"
#include "tools/programs/launch/slow_run.hpp"
#include "tools/programs/launch/store_folder.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// One contradiction for all operations that had no success, if fewer than the `wanted` part have succeeded.
void check_availability(std::span<const Operation> history, double wanted, std::vector<Contradiction>& found) {
  std::vector<std::size_t> without;
  for (std::size_t i = 0; i < history.size(); ++i)
    if (history[i].result != Operation::Result::ok) without.push_back(i);
  const auto all = static_cast<double>(history.size());
  if (all - static_cast<double>(without.size()) >= wanted * all) return;
  const Operation& first = history[without.front()];
  std::string detail = std::to_string(without.size()) + " of " + std::to_string(history.size()) +
                       " operations did not succeed" +
                       (wanted < 1 ? ", which is more than --availability allows" : "") + "; the first one is " +
                       body_text(first.request);
  without.resize(std::min<std::size_t>(without.size(), 5));
  found.push_back({"not-available", std::move(detail), std::move(without)});
}

// Clients reach a node also if others do not. So nothing keeps it from answering.
bool nodes_always_answer(const sim::Scenario& scenario) {
  const auto only_cuts = [](const sim::Fault& fault) { return has_effect(fault.action, sim::effect::kCloseLinks); };
  return scenario.membership.empty() && std::ranges::all_of(scenario.faults, only_cuts) &&
         scenario.test->stop + plan_of(scenario).request_timeout() <= scenario.duration;
}

// `of_load`: how many operations were made before the overtime.
HistoryChecker checker_for(const sim::Scenario& scenario, const std::vector<std::string>& nodes, double availability,
                           std::set<sim::Note>* notes, const std::function<std::size_t()>& of_load) {
  if (!has_clients(scenario)) return [](const std::string&, const History&) { return std::vector<Contradiction>{}; };
  const sim::TestLoad& test = *scenario.test;
  HistoryRules rules{.nodes = nodes};
  rules.set_models(test.consistency_model);
  // In Maelstrom, an echo without an answer is a wrong one.
  const bool total =
      test.total_availability || (sim::workload_named(test.test).always_available && nodes_always_answer(scenario));
  return [=](const std::string& workload, const History& history) {
    std::vector<Contradiction> found = check_history(workload, history, rules, notes);
    if (total) check_availability(std::span{history}.first(of_load()), 1, found);
    if (availability < 1) check_availability(std::span{history}.first(of_load()), availability, found);
    return found;
  };
}

std::vector<sim::ClientRequest> requests_in(const History& history, std::size_t of_load) {
  std::vector<sim::ClientRequest> requests;
  for (const Operation& operation : history)
    requests.push_back({.node = operation.node,
                        .begin = operation.begin,
                        .end = operation.end,
                        .body = body_text(operation.request),
                        .last = operation.last || requests.size() >= of_load});
  return requests;
}

std::map<std::string, std::vector<std::size_t>> by_rule(const std::vector<Contradiction>& contradictions) {
  std::map<std::string, std::vector<std::size_t>> first;
  for (const Contradiction& contradiction : contradictions)
    first.try_emplace(contradiction.rule, contradiction.operations);
  return first;
}

// For all runs of a command.
void warn_once(const std::string& topic, const std::string& text) {
  static std::mutex mutex;
  static std::set<std::string> told;
  const std::scoped_lock lock{mutex};
  if (told.insert(topic).second) print_text(std::cerr, "warning: " + program::plain_text(text) + "\n");
}

// Such a run may take very long, so the report would come too late.
void warn_at_once(const program::Warning& warning) {
  warn_once(sim::topic_of(warning.what), warning.text());
}

std::unique_ptr<Computers> computers_for(const ComputerRun& run, const TestOptions& options) {
  if (run.scenario.test->is_built_in) return make_built_in_nodes(run);
  if (options.mode == Mode::live) return live::make_live_computers(run, options.abilities);
  return run.scenario.test->in_process ? make_hosted_nodes(run, options.failures) : make_computers(run);
}

class TestPrograms final : public sim::Programs {
 public:
  TestPrograms(const sim::Scenario& scenario, const TestPlan& plan, std::uint64_t seed, const TestOptions& options,
               const sim::RunParts& parts, program::Zygotes* zygotes, SetupResults setups)
      : plan_{plan},
        has_workload_{has_clients(scenario)},
        expects_deliveries_{scenario.test->judges_agreement},
        ends_with_reads_{options.ends_with_reads} {
    output_.on_step = [] {
      if (interrupted()) throw CutShort{};
    };
    output_.of_machines->on_grave = warn_at_once;
    output_.sample_call = [this, &timeline = parts.timeline](const std::string& thread, std::string_view call) {
      slow_run_.on_sample(timeline.now(), thread, call);
    };
    output_.calls_of = options.calls_of;
    output_.print_call = [](const std::string& line) { std::cout << inert_text(program::plain_text(line)) << '\n'; };
    if (!options.store.empty() && !parts.stores_nothing) {
      store_ = std::make_unique<StoredRun>(options.store, scenario, seed);
      output_.on_log = [this, &timeline = parts.timeline](const ProgramOutput::LogLine& line) {
        store_->add_line(line.node, timeline.now(), line.text);
      };
    }
    const ComputerRun run{scenario, seed, parts, fs::canonical(folder_.path()), output_, zygotes, std::move(setups)};
    computers_ = computers_for(run, options);
    notes_ = options.notes;
    if (scenario.test->has_monitor && !scenario.test->in_process)
      notes_.push_back(sim::untested("the monitor, since only a shared object can have one; build with -shared -fPIC"));
    if (options.breakpoint) stop_for_debugger_ = set_breakpoint(*options.breakpoint, run, *computers_);
    if (!has_clients(scenario) && scenario.servers) return;
    clients_.emplace(plan, seed, checker_for(scenario, plan.node_names, options.availability, &checker_notes_, [this] {
                       return of_load();
                     }));
    clients_->wait_for([this] { return computers_->ready_at() != core::Instant::never(); });
    clients_->find_roles_in(parts.recorder.facts());
    // An adapter may wait for a server that waits for its peers.
    const sim::FaultEffects stalls =
        sim::effect::kPause | sim::effect::kDelaySyncs | (scenario.servers ? sim::effect::kCloseLinks : 0);
    clients_->allow_for([&faults = parts.recorder.facts().faults, stalls](core::Member node) {
      return faults.last_trouble(node, stalls).to;
    });
    output_.on_end = [this](core::Member node) { clients_->on_end(node); };
  }

  // A run that is cut short is kept, too.
  ~TestPrograms() override {
    try {
      end_store();
    } catch (const std::exception& error) {
      std::cerr << inert_text(error.what()) << '\n';
    }
  }
  TestPrograms(const TestPrograms&) = delete;
  TestPrograms& operator=(const TestPrograms&) = delete;

  std::unique_ptr<sim::Actor> start(const sim::NodeStart& start) override { return computers_->start(start); }
  sim::Outside& outside() override { return clients_ ? static_cast<sim::Outside&>(*clients_) : no_clients_; }
  sim::Hardware& hardware() override { return *computers_; }

  [[nodiscard]] bool done() const override { return ends_with_reads_ && clients_->has_read_all(); }
  [[nodiscard]] std::string directory() const override { return folder_.path(); }

  [[nodiscard]] bool are_starting() const override { return computers_->are_starting(); }
  void end_time() override { std::ranges::copy(computers_->end_time(), std::back_inserter(notes_)); }

  void end() override {
    if (stop_for_debugger_) stop_for_debugger_();
    std::ranges::copy(computers_->end(), std::back_inserter(notes_));
    rules_ = computers_->accounts();
    if (has_workload_ && !plan_.judges_order()) rules_.push_back(workload_account());
    if (clients_ && (expects_deliveries_ || clients_->agreement().judged() > 0))
      rules_.push_back({kAgreement, clients_->agreement().judged()});
  }

  sim::ProgramReport report() override {
    const History none, &history = clients_ ? clients_->history() : none;
    end_store();
    for (sim::Note& note : unanswered_types(history, of_load(), plan_).notes) notes_.push_back(std::move(note));
    if (clients_ && clients_->has_spread_slowly())
      notes_.push_back({"slow recovery; final reads were incomplete " + sim::in_seconds(kUsualTimeToSpread) +
                            " after the last fault and write, which fails a file without `expect.overtime`",
                        sim::Note::Kind::slow_recovery});
    notes_.insert(notes_.end(), checker_notes_.begin(), checker_notes_.end());
    return {.operations = stats_of(std::span{history}.first(of_load())),
            .service_messages = clients_ ? clients_->service_messages() : 0,
            .requests = requests_in(history, of_load()),
            .contradictions = by_rule(clients_ ? clients_->contradictions() : std::vector<Contradiction>{}),
            .warnings = warnings(),
            .notes = std::move(notes_),
            .rules = std::move(rules_),
            .printed = std::move(output_.printed),
            .ready_at = computers_->ready_at(),
            .started_at = computers_->started_at()};
  }

 private:
  [[nodiscard]] std::size_t of_load() const { return clients_ ? clients_->before_overtime().size() : 0; }

  void end_store() {
    const std::unique_ptr<StoredRun> store = std::move(store_);
    if (!store) return;
    const History none;
    store->write_history(clients_ ? clients_->history() : none);
    store->copy_files(*computers_);
  }

  [[nodiscard]] std::vector<std::string> warnings() const {
    std::vector<std::string> all = output_.of_machines->texts();
    for (std::string& one : all) one = program::plain_text(one);
    all.insert(all.end(), output_.warnings.begin(), output_.warnings.end());
    return all;
  }

  [[nodiscard]] sim::RuleAccount workload_account() const {
    const auto answered = std::ranges::count(clients_->history(), Operation::Result::ok, &Operation::result);
    return {plan_.workload, static_cast<std::uint64_t>(answered), !clients_->contradictions().empty()};
  }

  TestPlan plan_;
  std::unique_ptr<StoredRun> store_;
  bool has_workload_;
  bool expects_deliveries_;
  bool ends_with_reads_;
  std::set<sim::Note> checker_notes_;
  std::optional<MaelstromClients> clients_;
  NoClients no_clients_;
  RunFolder folder_{"programs"};  // has one for each node
  SlowRunReport slow_run_;
  ProgramOutput output_;
  std::unique_ptr<Computers> computers_;
  std::function<void()> stop_for_debugger_;
  sim::Notes notes_;
  std::vector<sim::RuleAccount> rules_;
};

// All that a run needs is in its scenario, which may have changed since the programs were attached.
class TestLauncher final : public sim::ProgramLauncher {
 public:
  explicit TestLauncher(TestOptions options) : options_{std::move(options)} {}
  [[nodiscard]] std::unique_ptr<sim::Programs> begin(const sim::Scenario& scenario, std::uint64_t seed,
                                                     const sim::RunParts& run) const override {
    TestPlan plan = plan_of(scenario);
    plan.each_type_succeeds = options_.each_type_succeeds;
    plan.fresh_clients = options_.fresh_clients;
    plan.keeps_answers = !options_.store.empty();
    return std::make_unique<TestPrograms>(
        scenario, plan, seed, options_, run, run.shared_starts ? &zygotes_ : nullptr,
        run.shared_starts ? setups_.results_for(scenario) : SharedSetups{}.results_for(scenario));
  }

 private:
  TestOptions options_;
  mutable program::Zygotes zygotes_;
  mutable SharedSetups setups_;
};

// They may be the limits without which the bug does not show. The arguments of an interpreter name its script.
void warn_if_arguments_are_dropped(const sim::Scenario& scenario, const std::string& program) {
  if (scenario.saved_failure.empty() || !scenario.test || scenario.servers || scenario.test->program.empty()) return;
  const auto own = sim::parse_command(scenario.test->program.front()).value;
  const auto given = sim::parse_command(program).value;
  if (!own || !given || own->size() < 2 || given->size() != 1 || own->front().find('/') == std::string::npos) return;
  const std::string text = scenario.file + " is a saved failure, and --program drops its arguments `" +
                           command_line({own->begin() + 1, own->end()}) + "`; repeat those that it needs to fail";
  warn_once(text, text);
}

void attach(sim::Scenario& scenario, const std::string& program, TestOptions options) {
  const std::string no_test = "has no test for the program; add one to its workload, as in {test: broadcast}";
  if (!scenario.test && !program.empty()) throw BadInput(no_test);
  if (const std::string problem = has_clients(scenario) ? plan_of(scenario).problem() : ""; !problem.empty())
    throw BadInput(problem);
  warn_if_arguments_are_dropped(scenario, program);
  complete_commands(scenario, program);
  if (!scenario.expect.command.empty()) attach_command(scenario, options.mode);
  if (!scenario.test) return;
  const bool is_built_in = program == sim::kBuiltInProgram || sim::names_built_in(*scenario.test);
  const auto sets_program = [](const std::string& assignment) { return assignment.starts_with("program="); };
  if (program == sim::kBuiltInProgram && std::ranges::any_of(scenario.overrides, sets_program))
    throw BadInput("its matrix or --set names the program, which --program would replace; use --set program=built-in");
  if (is_built_in && (options.mode == Mode::live || options.breakpoint))
    throw BadInput("the built-in nodes play a test only in a simulation, without a debugger; use `run`");
  if (is_built_in)
    fit_to_built_in_nodes(scenario);
  else if (scenario.servers)
    check_servers(scenario);
  else
    for (const std::string& warning : inspect_programs(scenario)) warn_once(warning, warning);
  if (!has_clients(scenario) && !node_traits(scenario).are_observed)
    throw BadInput(no_test + ", or rules under `observe`, `expect.command`, or a monitor");
  if (options.mode == Mode::live) options.notes = fit_to_live(scenario, options.abilities);
  for (const sim::Note& note : options.notes) print_text(std::cerr, scenario.file + ": " + note.text + "\n");
  scenario.test->launcher = std::make_shared<TestLauncher>(options);
}

// How many different programs the variants of each file have.
std::map<std::string, std::size_t> count_programs(const std::vector<sim::Scenario>& scenarios) {
  std::map<std::string, std::set<std::vector<std::string>>> programs;
  for (const sim::Scenario& scenario : scenarios)
    if (scenario.test && !scenario.servers) programs[scenario.file].insert(scenario.test->program);
  std::map<std::string, std::size_t> counts;
  for (const auto& [file, different] : programs) counts[file] = different.size();
  return counts;
}

}  // namespace

TestPlan plan_of(const sim::Scenario& scenario) {
  const sim::TestLoad& test = *scenario.test;
  TestPlan plan{.workload = test.test,
                .interval = test.interval,
                .start = test.start,
                .time_limit = test.stop,
                .recovery = sim::recovery_time(test, scenario.duration),
                .concurrency = test.concurrency,
                .latency = mean_of(scenario.network.latency),
                .topology = test.topology,
                .node_names = {},
                .key_count = test.key_count,
                .max_txn_length = test.max_txn_length,
                .max_writes_per_key = test.max_writes_per_key,
                .burst = test.burst};
  for (const core::MemberInfo& member : scenario.group.members) plan.node_names.push_back(member.name);
  for (const sim::PlannedEvent& event : scenario.events) {
    PlannedRequest request{event.from, core::Instant{} + event.at, event.request, event.role};
    plan.requests.insert(std::ranges::upper_bound(plan.requests, request.at, {}, &PlannedRequest::at), request);
  }
  plan.rate_at = test.rate_at;
  plan.chain = test.chain;
  plan.until_answered = test.until_answered;
  plan.stop_writes = test.stop_writes.value_or(plan.stop_writes);
  plan.overtime = scenario.expect.overtime;
  plan.lacks_cas = sim::lacks_cas(scenario);
  if (!has_clients(scenario) && !scenario.servers) {  // programs get `init` all the same
    plan.workload = "echo";
    plan.interval = core::Duration::forever();
  }
  if (plan.concurrency == 0) plan.concurrency = static_cast<std::uint32_t>(plan.node_names.size());
  return plan;
}

std::string command_line(const std::vector<std::string>& words) {
  std::string line;
  for (const std::string& word : words) line += (line.empty() ? "" : " ") + shell_word(word);
  return line;
}

void attach_programs(std::vector<sim::Scenario>& scenarios, const std::string& program, TestOptions options) {
  const auto any = [&](bool sim::NodeTraits::*trait) {
    return std::ranges::any_of(scenarios, trait, sim::node_traits);
  };
  if (options.mode == Mode::live && any(&sim::NodeTraits::are_processes)) options.abilities = live::leave_host();
  const std::map<std::string, std::size_t> as_written = count_programs(scenarios);
  for (sim::Scenario& scenario : scenarios) {
    try {
      attach(scenario, program, options);
    } catch (const BadInput& problem) {
      throw BadInput((scenario.file.empty() ? "bellwether" : scenario.file) + ": " + problem.what());
    }
  }
  for (const auto& [file, count] : count_programs(scenarios))
    if (!program.empty() && as_written.contains(file) && count < as_written.at(file))
      throw BadInput("--program: would replace what the matrix of " + file +
                     " varies; name only another build, in one word, or choose a variant with --set program=…");
  if (any(&sim::NodeTraits::are_processes) && !options.store.empty()) make_store(options.store);
  if (!any(&sim::NodeTraits::make_calls) || options.mode == Mode::live) return;
  if (const std::string problem = virtual_time_problem(); !problem.empty()) throw BadInput("bellwether: " + problem);
}

sim::Scenario without_options(sim::Scenario scenario) {
  if (scenario.test) scenario.test->launcher = std::make_shared<TestLauncher>(TestOptions{});
  return scenario;
}

}  // namespace tools
