#include "tools/search/fuzz/fuzz_report.hpp"

#include <filesystem>

#include "sim/base/text/group_text.hpp"
#include "sim/base/text/json.hpp"
#include "sim/base/text/words.hpp"
#include "sim/judge/verdict/names.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/runs/explain/rules.hpp"
#include "tools/runs/explain/seed_results.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/runs/report/rule_accounts.hpp"
#include "tools/runs/report/sometimes.hpp"
#include "tools/search/fuzz/reach.hpp"
#include "tools/search/fuzz/saved_failures.hpp"

namespace tools {
namespace {

std::string path_of(const Campaign& campaign, const SavedFailure& find) {
  return (std::filesystem::path(campaign.folder) / find.file).string();
}

// What a campaign that learns runs for a seed depends on all runs before it. Its file is the short way there.
std::string repeat_run(const Campaign& campaign, const RunKey& key, const FailureGroup::Run& run) {
  const Plan& plan = campaign.plan;
  if (!key.is_drawn) return run.repeat;
  const std::uint64_t before = campaign.stats.failed_as_written;  // these come first, and must not end the search
  if (!plan.learn)
    return repeat_fuzz(campaign.program, plan, key.seed) + (before == 0 ? "" : " --keep " + std::to_string(before + 1));
  return run.saved ? shell_word(campaign.program) + " run " + shell_word(path_of(campaign, *run.saved))
                   : "the whole campaign, with a folder that can be written";
}

std::string listed(const Counts& counts) {
  std::string out;
  for (const auto& [name, count] : counts) out += (out.empty() ? "" : ", ") + name + " " + std::to_string(count);
  return out.empty() ? "none" : out;
}

std::string as_written(const Campaign& campaign) {
  const std::uint64_t done = campaign.stats.as_written, all = campaign.plan.variants;
  if (done == 0) return "";
  return (done == all ? "" : std::to_string(done) + " of " + std::to_string(all) + " variants ") + "as written, then ";
}

std::string head(const Campaign& campaign) {
  const Plan& plan = campaign.plan;
  const std::string what = "fuzz" + (plan.file.empty() ? "" : " " + plan.file) +
                           (plan.program.empty() ? "" : " " + plan.program) + (plan.learn ? " --learn" : "") +
                           (plan.shuffle ? " --shuffle" : "");
  const std::string until = plan.runs ? " to " + std::to_string(plan.seed_of(*plan.runs - 1)) : " on";
  return what + " · " + as_written(campaign) + "seeds " + std::to_string(plan.seed) + until;
}

// Whether leaders and deliveries were judged; programs have neither.
std::string liveness(const CampaignStats& stats) {
  const std::uint64_t unsettled = stats.runs - stats.settled - stats.halted - stats.ended_early;
  return "liveness judged at the end of " + sim::counted(stats.settled, "run") + "; " +
         std::to_string(stats.ended_early) + " ended early, " + std::to_string(stats.halted) + " halted by design, " +
         std::to_string(unsettled) + " not settled\n";
}

std::string figures(const CampaignStats& stats, const Plan& plan) {
  return sim::counted(stats.runs, "run") + ": " + sim::in_seconds(stats.simulated) + " of virtual time, " +
         sim::counted(stats.events, "event") + ", " + sim::counted(stats.features.count(), "distinct situation") +
         "; " + sim::counted(stats.repeated, "run") + " repeated to compare the digests\n" +
         (plan.test ? "" : liveness(stats)) + "faults: " + listed(stats.faults) + "\n" +
         "records: " + listed(stats.records) + "\n" +
         (stats.tested.empty() ? "" : "runs that tested each rule: " + listed(stats.tested) + "\n");
}

// Patterns under `observe.sometimes` have lines of their own.
std::string overview(const CampaignStats& stats) {
  std::uint64_t faults = 0;
  for (const auto& [name, count] : stats.faults)
    faults += name == "calm" || name == "heal" || name == "restart" ? 0 : count;
  std::vector<sim::RuleAccount> rules;
  for (const auto& [rule, runs] : stats.tested)
    if (runs == 0 && !rule.starts_with(sim::kSometimes))
      rules.push_back({.name = rule, .why = stats.why_untested.contains(rule) ? stats.why_untested.at(rule) : ""});
  const std::string untested = rules.empty() ? "" : "tested in no run: " + with_causes(rules) + "\n";
  if (stats.runs == 0 && stats.as_written > 0)
    return sim::counted(stats.as_written, "run") + " as written\n" + untested;
  return sim::counted(stats.runs, "run") + ": " + sim::in_seconds(stats.simulated) + " of virtual time, " +
         sim::counted(faults, "fault") + "\n" + untested;
}

// A value at which all runs have failed, or none, points at the cause.
std::string failed_values(const CampaignStats& stats, const FailureGroup& failures) {
  std::string out;
  for (const auto& [value, runs] : stats.values) {
    const std::uint64_t failed = failures.values.contains(value) ? failures.values.at(value) : 0;
    const std::string share = std::to_string(failed) + " of " + sim::counted(runs, "run");
    if (runs > 0) out += "    with " + inert_text(value) + ": " + share + "\n";
  }
  return out;
}

std::string values_not_drawn(const CampaignStats& stats) {
  constexpr std::size_t kMost = 8;
  std::vector<std::string> values;
  for (const auto& [value, runs] : stats.values)
    if (runs == 0) values.push_back(inert_text(value));
  if (const std::size_t all = values.size(); all > kMost) {
    values.resize(kMost - 1);
    values.push_back(sim::counted(all - values.size(), "more value"));
  }
  return values.empty() ? "" : "drawn in no run: " + list_text(values);
}

std::string variant_text(const FailureGroup::Run& run) {
  std::string flags;
  for (const std::string& value : run.values) flags += " --set " + shell_word(value);
  return flags.empty() ? "" : "      variant:" + inert_text(flags) + "\n";
}

std::string failure_text(const Campaign& campaign, const std::string& signature, const FailureGroup& failures,
                         const Style& style) {
  std::string out = style.mark(false) + " " + style.bold(signature) + ": " + sim::counted(failures.count, "run") + "\n";
  if (failures.count > 1 && !failures.values.empty()) out += failed_values(campaign.stats, failures);
  std::map<std::string, std::string> causes;  // with their seeds
  for (const auto& [key, run] : failures.first) causes[run.cause] += " " + std::to_string(key.seed);
  if (causes.size() > 1)
    for (const auto& [cause, seeds] : causes) out += "    cause: " + inert_text(cause) + "; seeds" + seeds + "\n";
  for (const auto& [key, run] : failures.first) {
    out += std::string{key.is_drawn ? "    " : "    as written, "} + "seed " + std::to_string(key.seed) + " at " +
           sim::in_seconds(run.at) + ": " + sim::replaced(run.detail, "\n", "\n      ") + "\n";
    out += variant_text(run);
    if (run.saved) out += "      file: " + path_of(campaign, *run.saved) + " (" + run.saved->size + ")\n";
    out += "      repeat: " + repeat_run(campaign, key, run) + "\n";
    if (run.saved && campaign.plan.shrink && run.scenario && can_shrink(*run.scenario, signature) &&
        run.saved->size.find("1-minimal") == std::string::npos)
      out += "      shrink: " + shell_word(campaign.program) + " shrink " + shell_word(path_of(campaign, *run.saved)) +
             " -o small.yaml --time 10m\n";
    if (!run.saved || !run.scenario || !can_be_confirmed_live(*run.scenario)) continue;
    sim::Scenario saved;
    saved.file = path_of(campaign, *run.saved);
    out += "      confirm: " + confirm_command(campaign.program, {&saved}) + "\n";
  }
  return out;
}

Json failure_json(const Campaign& campaign, const std::string& signature, const FailureGroup& failures) {
  Json first = Json::array();
  for (const auto& [key, run] : failures.first) {
    Json item{{"seed", key.seed}, {"at", run.at.ns}, {"detail", run.detail}};
    if (!key.is_drawn) item["as_written"] = true;
    if (!run.cause.empty()) item["cause"] = run.cause;
    if (!run.values.empty()) item["set"] = run.values;
    if (run.saved) item["file"] = path_of(campaign, *run.saved), item["size"] = run.saved->size;
    item["repeat"] = repeat_run(campaign, key, run);
    first.push_back(std::move(item));
  }
  Json json{{"signature", signature}, {"runs", failures.count}, {"first", std::move(first)}};
  if (!failures.values.empty()) json["values"] = failures.values;
  return json;
}

std::string searched_file(const Campaign& campaign) {
  return campaign.plan.file.empty() ? "fuzz" : campaign.plan.file;
}

// One for each cause among the runs that are kept.
void add_cases(const Campaign& campaign, const std::string& signature, const FailureGroup& failures,
               JunitSuite& suite) {
  const std::string runs = sim::counted(campaign.stats.runs + campaign.stats.as_written, "run");
  const std::string how_often = std::to_string(failures.count) + " of " + runs + " failed by this rule";
  std::set<std::string> causes;
  for (const auto& [key, run] : failures.first) {
    if (!causes.insert(run.cause).second) continue;
    const std::string file = run.saved ? path_of(campaign, *run.saved) : searched_file(campaign);
    const std::string repeat =
        run.saved ? shell_word(campaign.program) + " run " + shell_word(file) : repeat_run(campaign, key, run);
    const FailedRun failed{key.seed, signature, rule_of(signature), run.detail, repeat};
    suite.cases.push_back({.group = file,
                           .name = signature + (run.cause.empty() ? "" : ": " + run.cause),
                           .failure = junit_failure(failed, how_often),
                           .output = failure_text(campaign, signature, failures, Style{})});
  }
}

}  // namespace

std::string repeat_fuzz(const std::string& program, const Plan& plan, std::uint64_t seed) {
  return shell_word(program) + " fuzz " + (plan.file.empty() ? "" : shell_word(plan.file) + " ") +
         (plan.program.empty() ? "" : plan.program + " ") + (plan.shuffle ? "--shuffle " : "") + "--seed " +
         std::to_string(seed) + " --runs 1";
}

std::string fuzz_text(const Campaign& campaign, const Style& style, bool details) {
  const CampaignStats& stats = campaign.stats;
  std::string out = style.bold(head(campaign)) + "\n" + (details ? figures(stats, campaign.plan) : overview(stats)) +
                    sometimes_text(stats.tested, stats.runs, "", style);
  for (const auto& [signature, failures] : stats.failures) out += failure_text(campaign, signature, failures, style);
  std::set<std::string> topics;  // of each, one warning is enough
  for (const std::string& warning : stats.warnings)
    if (!stats.notes.contains(warning) && topics.insert(sim::topic_of(warning)).second)
      out += style.yellow(inert_text(warning)) + "\n";
  if (const std::string missing = not_reached(stats.reached); !missing.empty() && stats.failures.empty())
    out += style.yellow(missing) + "\n";
  if (const std::string missing = values_not_drawn(stats); !missing.empty() && stats.failures.empty())
    out += style.yellow(missing) + "\n";
  for (const auto& [note, runs] : stats.notes)
    out += style.yellow(note.substr(0, note.find('\n'))) + " (" + sim::counted(runs, "run") + ")\n";
  if (!campaign.complete) out += "interrupted; what was done until then is above\n";
  if (stats.has_judged_nothing()) return out + style.mark(false) + " nothing was tested\n";
  return out + style.mark(stats.failures.empty()) + " " +
         (stats.failures.empty() ? "nothing failed" : sim::counted(stats.failed(), "run") + " failed") + "\n";
}

JunitSuite fuzz_suite(const Campaign& campaign) {
  JunitSuite suite{"bellwether", {}};
  for (const auto& [signature, same] : campaign.stats.failures) add_cases(campaign, signature, same, suite);
  if (!suite.cases.empty() || !campaign.complete) return suite;
  JunitCase whole{.group = searched_file(campaign), .name = "fuzz", .output = fuzz_text(campaign, Style{})};
  if (campaign.stats.has_judged_nothing()) whole.failure = {"nothing-tested", "nothing was tested", whole.output};
  suite.cases.push_back(std::move(whole));
  return suite;
}

Json fuzz_json(const Campaign& campaign) {
  const CampaignStats& stats = campaign.stats;
  Json failures = Json::array();
  for (const auto& [signature, same] : stats.failures) failures.push_back(failure_json(campaign, signature, same));
  Json json{{"file", campaign.plan.file},
            {"seed", campaign.plan.seed},
            {"runs", stats.runs},
            {"virtual_s", static_cast<double>(stats.simulated.ns) / 1e9},
            {"events", stats.events},
            {"features", stats.features.count()},
            {"done_twice", stats.repeated},
            {"settled", stats.settled},
            {"ended_early", stats.ended_early},
            {"halted", stats.halted},
            {"faults", stats.faults},
            {"records", stats.records},
            {"warnings", stats.warnings},
            {"failed", stats.failed()},
            {"failures", std::move(failures)},
            {"tested", stats.tested},
            {"notes", stats.notes}};
  if (stats.as_written > 0) json["as_written"] = stats.as_written;
  if (campaign.plan.test) json["reached"] = stats.reached;
  if (!stats.values.empty()) json["values"] = stats.values;
  if (stats.has_judged_nothing()) json["nothing_tested"] = true;
  if (!campaign.complete) json["interrupted"] = true;
  return json;
}

}  // namespace tools
