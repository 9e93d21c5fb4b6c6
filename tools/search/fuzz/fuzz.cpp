#include "tools/search/fuzz/fuzz.hpp"

#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "sim/base/text/json.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/programs/computer/copied_files.hpp"
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/test_scenario.hpp"
#include "sim/scenario/units.hpp"
#include "sim/search/styles/shuffle.hpp"
#include "tools/base/heap/heap.hpp"
#include "tools/base/in_order.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/memory_need.hpp"
#include "tools/base/output_place.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/status_line.hpp"
#include "tools/base/terminal.hpp"
#include "tools/programs/launch/test_programs.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/search/fuzz/excuses.hpp"
#include "tools/search/fuzz/fuzz_report.hpp"
#include "tools/search/fuzz/learner.hpp"
#include "tools/search/fuzz/reach.hpp"
#include "tools/search/fuzz/saved_failures.hpp"
#include "tools/search/fuzz/search_plan.hpp"
#include "tools/search/fuzz/seed_on_crash.hpp"
#include "tools/search/fuzz/shard_files.hpp"
#include "tools/search/fuzz/test_runs.hpp"

namespace tools {
namespace {

constexpr std::uint64_t kNoEnd = 1'000'000'000;  // runs, when only the time is limited
constexpr std::uint64_t kRepeatedRun = 6;        // of programs: it shows whether they are deterministic

// A shard may have too few runs to judge anything; the merge decides that for all of them.
ExitCode exit_code(const CampaignStats& stats, const Shard& shard = {}) {
  const bool is_in_vain = shard.count == 1 && stats.has_judged_nothing();
  return stats.failures.empty() && !is_in_vain ? ExitCode::held : ExitCode::failed;
}

void print(const Campaign& campaign, const FuzzOptions& options) {
  if (options.json)
    std::cout << inert_json(json_text(fuzz_json(campaign), 2)) << '\n';
  else
    print_text(std::cout, fuzz_text(campaign, Style::of_stdout(), options.details));
  std::optional<OutputFile> junit;
  if (!options.junit.empty()) junit.emplace(options.junit);
  report_to_ci(fuzz_suite(campaign), junit);
}

ExitCode merge(const FuzzOptions& options) {
  if (!options.file.empty() || options.runs || options.time || !options.shard.empty())
    throw BadInput("bellwether: --merge reads results and runs nothing; leave out FILE, --runs, --time and --shard");
  prepare_outputs({{"--junit", options.junit}}, {"the shards", {options.merge}}, options.json);
  const Merged merged = merge_shards(options.merge, options.program);
  print({merged.plan, merged.stats, options.merge, options.program}, options);
  return exit_code(merged.stats);
}

// The folder for the results, made before the first run. If nothing has failed, it is removed again.
class ResultFolder {
 public:
  explicit ResultFolder(const std::string& folder) : folder_{folder} {
    std::error_code ignored;
    if (folder == "-") throw BadInput("--out: the results are several files; name a folder");
    made_ = !std::filesystem::exists(folder, ignored);
    if (!made_ && !std::filesystem::is_directory(folder, ignored))
      throw BadInput("--out: " + folder + " is there and no folder");
    make_folder(folder);
    check_writable((folder_ / "result").string());
  }
  ~ResultFolder() {
    std::error_code ignored;
    if (!made_) return;
    if (std::distance(std::filesystem::directory_iterator{folder_, ignored}, {}) == 1)
      std::filesystem::remove(folder_ / program::kResultsMarker, ignored);
    std::filesystem::remove(folder_, ignored);  // fails if there is something in it
  }
  ResultFolder(const ResultFolder&) = delete;
  ResultFolder& operator=(const ResultFolder&) = delete;

  // Otherwise a saved failure would change the files of all later runs.
  void exclude_from_copies(const sim::Servers& servers) const {
    const auto copies = [](const sim::ServerSetup& node) { return !node.copy.empty(); };
    if (made_ && std::ranges::any_of(servers.nodes, copies)) std::ofstream{folder_ / program::kResultsMarker}.close();
  }

 private:
  std::filesystem::path folder_;
  bool made_;
};

// The runs of a shard must not depend on the speed of the machine.
Shard checked_shard(const ShardChoice& choice, const FuzzOptions& options) {
  if (!choice.shard) return {};
  if (options.time)
    throw BadInput("--time: what a shard does would depend on its machine; say --runs, of all shards together");
  if (!choice.from.empty())
    std::cerr << "bellwether: shard " << choice.shard->index << " of " << choice.shard->count << ", as " << choice.from
              << " says\n";
  return *choice.shard;
}

std::string progress_text(const CampaignStats& stats, double seconds) {
  char text[200];
  std::snprintf(text, sizeof text, "%s, %.0f/s, %.0f s of virtual time, %zu distinct situations, %llu failed",
                sim::counted(stats.runs, "run").c_str(), static_cast<double>(stats.runs) / seconds,
                static_cast<double>(stats.simulated.ns) / 1e9, stats.features.count(),
                static_cast<unsigned long long>(stats.failed()));
  std::string out = text;
  for (const auto& [signature, same] : stats.failures) out += ", " + signature + " " + std::to_string(same.count);
  return out;
}

// What `--time` leaves. Once there is a failure to shrink, the last quarter is kept for that.
class SearchTime {
 public:
  using Clock = std::chrono::steady_clock;

  explicit SearchTime(std::optional<core::Duration> time) : time_{time} {}

  void reserve_for_shrinking() { reserves_ = true; }
  [[nodiscard]] bool allows_run() const {
    return !time_ || Clock::now() < start_ + std::chrono::nanoseconds{reserves_ ? time_->ns / 4 * 3 : time_->ns};
  }
  // A large matrix must leave time for the search.
  [[nodiscard]] bool allows_run_as_written() const {
    return !time_ || Clock::now() < start_ + std::chrono::nanoseconds{time_->ns / 2};
  }
  [[nodiscard]] std::optional<Clock::time_point> deadline() const {
    if (!time_) return std::nullopt;
    return start_ + std::chrono::nanoseconds{time_->ns};
  }

 private:
  std::optional<core::Duration> time_;
  Clock::time_point start_ = Clock::now();
  std::atomic<bool> reserves_ = false;
};

// With the seed, the faults and all expectations of the file.
std::optional<FuzzRun> run_as_written(const std::vector<sim::Scenario>& variants, std::uint64_t place,
                                      const FuzzOptions& options, TestRuns& tests) {
  const sim::Scenario& scenario = variants[place];
  const Drawn written{.scenario = scenario, .is_as_written = true};
  std::optional<FuzzRun> run =
      scenario.test ? tests.run_within_limit(written, scenario.seed, false) : run_drawn(written, scenario.seed);
  if (!run) return std::nullopt;
  run->as_written = place;
  run->repeat = repeat_command(options.program, {&scenario, scenario.seed, Mode::sim, options.tested});
  return run;
}

// Adds up the results; after Ctrl-C those of the first runs, without a gap.
void run_all(const Plan& plan, const Shard& shard, const FuzzOptions& options, const std::vector<sim::Scenario>& files,
             const Variants* base, SearchTime& time, CampaignStats& stats) {
  StatusLine line(std::chrono::seconds(10));
  const auto tell = [&] {
    if (line.due()) line.show(progress_text(stats, line.seconds()));
  };
  const auto save = [&](const FuzzRun& run) {
    try {
      save_drawn(plan, {options.out, options.program, options.threads}, run, stats);
    } catch (const BadInput& full) {  // the report names the seed
      line.hide();
      std::cerr << full.what() << '\n';
    }
  };
  std::atomic<bool> enough = false;
  std::optional<Learner> learner;
  if (plan.learn) learner.emplace(base);
  std::uint64_t done = 0;  // in earlier rounds
  const auto draw = [&](const sim::ProgramSearch* search, std::uint64_t seed) {
    return plan.shuffle ? draw_shuffled(search->given, seed) : draw_plain(search, seed);
  };
  TestRuns tests{
      [&](const sim::Scenario& of, std::uint64_t seed) { return draw(&base->source_of(of), seed).scenario; }};
  Work<FuzzRun> work;
  work.meanwhile = tell;
  work.job = [&](std::size_t run) -> std::optional<FuzzRun> {
    if (enough || interrupted() || !time.allows_run()) return std::nullopt;
    const std::uint64_t place = place_of(shard, done + run), seed = plan.seed_of(place);
    std::optional<SeedOnCrash> note;
    if (!plan.test) note.emplace(seed);
    Drawn drawn = learner ? learner->draw(seed) : draw(base == nullptr ? nullptr : &base->for_seed(seed), seed);
    drawn.shared_starts = !options.fresh_starts;
    if (!plan.test) return run_drawn(std::move(drawn), seed);
    const bool twice = place + 1 == std::min(kRepeatedRun, plan.runs.value_or(kNoEnd));
    return place == 0 ? tests.run_first(drawn, seed, twice, *base) : tests.run(drawn, seed, twice);
  };
  work.use = [&](FuzzRun run) {
    if (is_excused_too_often(run, stats)) run.failure = run.excused;
    if (base != nullptr) run.values = base->values_of(*run.scenario);
    stats.add(run);
    // A wrong program fails again and again, and each run takes long.
    enough = (plan.test || options.first) && stats.failed() >= plan.keep;
    if (run.failure) save(run);
    if (run.failure && plan.shrink) time.reserve_for_shrinking();
    if (learner && !run.as_written) learner->note(std::move(run));
    tell();
    return !enough;
  };
  Work<FuzzRun> as_written = work;
  as_written.job = [&](std::size_t run) -> std::optional<FuzzRun> {
    if (enough || interrupted() || (run > 0 && !time.allows_run_as_written())) return std::nullopt;
    return run_as_written(files, place_of(shard, run), options, tests);
  };
  in_order(runs_of(shard, plan.variants), options.threads, as_written);
  const std::uint64_t runs = runs_of(shard, plan.runs.value_or(kNoEnd)), round = learner ? learner->round() : runs;
  for (; done < runs && !enough && in_order(std::min(round, runs - done), options.threads, work); done += round)
    if (learner) learner->end_round();
  line.hide();
  print_text(std::cerr, progress_text(stats, line.seconds()) + '\n');
  if (tests.unfinished().empty()) return;
  const auto& [seed, scenario] = *tests.unfinished().begin();  // it may be why the user has given up
  stats.warnings.insert(sim::untested("seed " + std::to_string(seed) + " did not finish; it is saved as " +
                                      save_unfinished({options.out, options.program}, scenario, seed))
                            .text);
}

// Names the program and its test; the rest of each run is random. Throws BadInput if the flags contradict each other.
std::vector<sim::Scenario> test_of(const FuzzOptions& options) {
  if (options.tested.empty() || !options.file.empty()) {
    std::string flag;
    if (options.nodes != 0) flag = "--node-count";
    if (!options.models.empty()) flag = "--consistency-models";
    if (!options.workload.empty()) flag = "-w";
    if (options.crashes && options.file.empty()) flag = "--crashes";
    if (options.power_loss && options.file.empty()) flag = "--power-loss";
    if (flag.empty()) return {};
    throw BadInput(flag + (options.file.empty() ? ": names a test of programs; say which one, with --program"
                                                : ": " + options.file + " says that itself; leave the flag out"));
  }
  sim::TestLoad load;
  if (!options.workload.empty()) load.test = options.workload;
  if (!options.models.empty()) load.consistency_model = options.models;
  load.program = {options.tested};
  return {sim::test_scenario(sim::numbered_from_zero(options.nodes > 0 ? options.nodes : 3), load)};
}

void refuse_kinds(const FuzzOptions& options) {
  std::string flag;
  if (options.crashes) flag = "--crashes";
  if (options.power_loss) flag = "--power-loss";
  if (!options.faults.empty()) flag = "--faults";
  if (!flag.empty()) throw BadInput(flag + ": this is for programs and servers, without --shuffle; leave it out");
}

void check_shuffle(const FuzzOptions& options, const std::vector<sim::Scenario>& variants) {
  if (options.file.empty()) throw BadInput("--shuffle: takes its faults from a scenario; name one");
  if (options.learn) throw BadInput("--shuffle: --learn would strike where its operations need calm; leave one out");
  for (const sim::Scenario& variant : variants)
    if (const std::string problem = sim::shuffle_problem(variant); !problem.empty())
      throw BadInput("--shuffle: " + options.file + " " + problem);
}

std::vector<sim::Scenario> variants_of_file(const FuzzOptions& options) {
  std::vector<sim::Scenario> variants = load_scenarios({options.file}, options.overrides);
  need_memory(variants);
  const sim::Scenario& first = variants.front();
  for (const sim::Scenario& variant : variants) {
    if (!variant.steps.empty())
      throw BadInput(options.file + ": has steps, which leave nothing to vary; `check` explores its group");
    if (variant.test.has_value() != first.test.has_value())
      throw BadInput(options.file + ": only some variants of its matrix have programs; choose some with --set");
  }
  return variants;
}

// So that the report can say what no run has had.
void add_aims(const Variants& variants, const Plan& plan, CampaignStats& stats) {
  for (const sim::ProgramSearch& search : variants.all()) {
    if (plan.test && !plan.shuffle) stats.reached.merge(aims_of(search));
    for (const std::string& value : variants.values_of(search.given)) stats.values.emplace(value, 0);
  }
}

}  // namespace

ExitCode fuzz(const FuzzOptions& options) {
  if (!options.merge.empty()) return merge(options);
  std::vector<sim::Scenario> files = test_of(options);
  if (!options.file.empty()) files = variants_of_file(options);
  if (options.file.empty() && !options.overrides.empty()) throw BadInput("--set: changes a scenario; name one");
  if (options.shuffle) check_shuffle(options, files);
  if (files.empty() || !node_traits(files.front()).serve_requests || options.shuffle) refuse_kinds(options);
  ShardChoice choice = choose_shard(options.shard, [](const char* name) { return std::getenv(name); });
  if (options.time && choice.may_be_ignored) choice = {};
  const Plan plan = plan_of(options, files);
  attach_programs(files, options.tested, {.failures = options.out});
  const Shard shard = checked_shard(choice, options);
  const ResultFolder folder(options.out);
  prepare_outputs({{"--junit", options.junit}}, {"the scenario", files_of(files)}, options.json);
  for (const sim::Scenario& variant : files)
    if (variant.servers) folder.exclude_from_copies(*variant.servers);
  catch_interrupts();
  keep_freed_memory();
  CampaignStats stats(plan.keep);
  std::optional<Variants> search;
  if (!files.empty()) search = plan_searches(files, options, stats.warnings);
  if (search) add_aims(*search, plan, stats);
  SearchTime time{options.time};
  run_all(plan, shard, options, files, search ? &*search : nullptr, time, stats);
  finish_saved(plan, {options.out, options.program, options.threads, time.deadline()}, stats);
  const bool complete = !interrupted();
  if (choice.shard && complete) write_shard(options.out, shard, plan, stats);
  print({plan, stats, options.out, options.program, complete}, options);
  return complete ? exit_code(stats, shard) : ExitCode::interrupted;
}

}  // namespace tools
