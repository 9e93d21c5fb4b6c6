#include "tools/runs/report/summary.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "sim/base/text/words.hpp"
#include "sim/judge/facts/running_leaders.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/servers.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/terminal.hpp"
#include "tools/runs/figures/client_waits.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/runs/report/findings.hpp"
#include "tools/runs/report/judged_time.hpp"
#include "tools/runs/report/notable_overlaps.hpp"
#include "tools/runs/report/open_ends.hpp"
#include "tools/runs/report/sometimes.hpp"

namespace tools {
namespace {

constexpr std::size_t kFailuresInFull = 3, kSeedsNamed = 12;

std::string label_of(const Job& job) {
  return with_variant(job.scenario->file, *job.scenario);
}

// By topic.
std::map<std::string, std::string> remarks_of(const sim::Outcome& outcome) {
  std::map<std::string, std::string> remarks;
  for (const sim::Note& note : outcome.judgement.notes)
    if (note.is_in_each_report()) remarks.emplace(sim::topic_of(note.text), note.text);
  for (const std::string& warning : outcome.programs.warnings) remarks.emplace(sim::topic_of(warning), warning);
  for (const sim::RuleAccount& rule : outcome.judgement.rules)
    if (rule.status() == sim::RuleAccount::Status::barely_tested)
      remarks.emplace(rule.name, "barely tested: " + rule.name + (rule.why.empty() ? "" : "; " + rule.why));
  return remarks;
}

}  // namespace

bool are_variants(const sim::Scenario& a, const sim::Scenario& b) {
  return a.file == b.file && a.overrides != b.overrides;
}

Summary::Summary(const Jobs& jobs, std::ostream& out, Style style, std::string program, bool details)
    : jobs_(jobs), out_(out), style_(style), program_(std::move(program)), details_(details) {
  for (std::size_t i = 0; i < jobs.size(); i += jobs.count_of(*jobs.at(i).scenario)) {
    width_ = std::max(width_, label_of(jobs.at(i)).size());
    has_matrix_ = has_matrix_ || (i > 0 && are_variants(*jobs.at(i - 1).scenario, *jobs.at(i).scenario));
  }
}

void Summary::add(const Result& result) {
  const sim::Judgement& judgement = result.outcome.judgement;
  add_figures(result);
  file_.failover.add(judgement.longest_failover, result.job.seed);
  if (result.waits) add_waits(*result.waits, result.outcome.end, result.job.seed);
  file_.leaderless.add(judgement.first_election ? judgement.longest_later : judgement.longest_leaderless,
                       result.job.seed);
  if (const std::optional<sim::TwoLeaders> longest = sim::longest_of(notable_overlaps(result)))
    file_.two_leaders.add(longest->length(), result.job.seed);
  if (const std::optional<sim::Span> gap = open_gap(judgement)) file_.leaderless.add_open(*gap, result.job.seed);
  for (const sim::TwoLeaders& overlap : notable_overlaps(result))
    if (overlap.to == judgement.ended) file_.two_leaders.add_open(overlap, result.job.seed);
  if (judgement.events.lost > file_.most_lost) {
    file_.most_lost = judgement.events.lost;
    file_.seed_of_loss = result.job.seed;
  }
  file_.programs = !sim::knows_leaders(*result.job.scenario);
  file_.recurrence.add(result);
  const bool is_in_table = has_matrix_ && !result.job.scenario->overrides.empty();
  if (!is_in_table) file_.detector.add(judgement.detector);
  for (const sim::JudgedTime& time : judgement.judged)
    if (time.invariant == "progress" && result.outcome.count(core::Kind::submit) > 0 &&
        (!file_.least_judged || time.judged() < file_.least_judged->judged()))
      file_.least_judged = time;
  for (const auto& [topic, text] : remarks_of(result.outcome))
    ++file_.remarks.try_emplace(topic, Remark{text}).first->second.runs;
  for (const sim::RuleAccount& rule : result.outcome.programs.rules) file_.tested[rule.name] += rule.judged > 0 ? 1 : 0;
  ++(judgement.passed ? file_.passed : file_.failed);
  ++(judgement.passed ? passed_ : failed_);
  if (!judgement.passed && file_.failures.size() < kFailuresInFull)
    file_.failures.push_back("    seed " + std::to_string(result.job.seed) + "\n" + findings(result, style_, "      ") +
                             "      repeat: " + repeat_command(program_, result.job) + "\n");
  else if (!judgement.passed && file_.more.size() < kSeedsNamed)
    file_.more.push_back(result.job.seed);
  current_ = label_of(result.job);
  file_.runs = jobs_.count_of(*result.job.scenario);
  if (file_.passed + file_.failed == file_.runs) print_file(current_);
}

void Summary::Longest::add(core::Duration one, std::uint64_t its_seed) {
  if (!open_since && one > time) *this = {one, its_seed};
}

void Summary::Longest::add_open(const sim::Span& one, std::uint64_t its_seed) {
  if (!open_since || one.length() > time) *this = {one.length(), its_seed, one.from};
}

void Summary::add_waits(const ClientWaits& waits, core::Instant end, std::uint64_t seed) {
  if (waits.longest && waits.longest->length > waits.long_from) file_.wait.add(waits.longest->length, seed);
  for (const ClientWaits::Unanswered& open : waits.unanswered)
    if (open.longest > waits.long_from) file_.wait.add_open({end - open.longest, end}, seed);
  if (waits.stalls.empty()) return;
  file_.stall.add(waits.longest_stall, seed);
  if (const Stall& last = waits.stalls.back(); !last.has_ended) file_.stall.add_open({last.from, last.to}, seed);
}

std::string Summary::seed_text(std::uint64_t seed) const {
  return file_.runs > 1 ? " (seed " + std::to_string(seed) + ")" : "";
}

std::string Summary::text_of(const std::string& what, const char* measured, const Longest& longest) const {
  if (longest.time == core::Duration{}) return "";
  const std::string time =
      longest.open_since ? to_the_end(*longest.open_since) : measured + (" " + sim::in_seconds(longest.time));
  return "; " + what + " " + time + seed_text(longest.seed);
}

std::string Summary::leaders_text() const {
  const bool is_open = file_.leaderless.open_since.has_value();
  return (is_open ? "" : text_of("failover", "at most", file_.failover)) +
         (is_open || file_.leaderless.time > file_.failover.time
              ? text_of("without a leader", "for at most", file_.leaderless)
              : "") +
         text_of("two leaders", "for at most", file_.two_leaders);
}

std::string Summary::clients_text() const {
  const bool tells_stall = file_.stall.open_since || (!file_.wait.open_since && file_.stall.time > file_.wait.time);
  return tells_stall ? text_of("nobody served", "for at most", file_.stall)
                     : text_of("clients waited", "at most", file_.wait);
}

void Summary::add_figures(const Result& result) {
  const sim::Scenario* const scenario = result.job.scenario;
  const bool is_next = variants_.empty() || variants_.back().scenario != scenario;
  if (is_next && !variants_.empty() && !are_variants(*variants_.back().scenario, *scenario)) print_figures();
  if (!result.times) return;
  if (is_next) variants_.push_back({scenario});
  variants_.back().samples.add(result);
}

void Summary::print_figures() {
  const std::vector<VariantFigures> variants = std::exchange(variants_, {});
  if (details_ && variants.size() == 1) print_text(out_, spread_table(variants.front().samples));
  if (variants.size() < 2) return;
  const std::string table = variants_table(variants, details_);
  const bool has_seeds = jobs_.count_of(*variants.front().scenario) > 1;
  const std::string title = has_seeds ? "Figures that differ, as means over the seeds" : "Figures that differ";
  if (!table.empty()) print_text(out_, "\n  " + style_.bold(title) + "\n" + table + "\n");
}

void Summary::print_file(const std::string& name) {
  std::ostringstream text;
  text << style_.mark(file_.failed == 0) << ' ' << padded(name, width_ + 2) << file_.passed << " passed";
  if (file_.failed != 0) text << ", " << style_.red(std::to_string(file_.failed) + " failed");
  if (file_.most_lost > 0)
    text << "; " << sim::counted(file_.most_lost, "acknowledged event") << " lost" << seed_text(file_.seed_of_loss);
  if (!file_.programs) text << leaders_text();
  text << clients_text();
  if (const std::string deaths = file_.detector.text(); !deaths.empty()) text << "; " << deaths;
  if (file_.least_judged && details_) text << "; progress judged at least " << judged_share_text(*file_.least_judged);
  text << '\n' << sometimes_text(file_.tested, file_.passed + file_.failed, "    ", style_);
  for (const auto& [topic, remark] : file_.remarks) {
    const std::string said = inert_text(remark.first), head = said.substr(0, said.find('\n'));
    text << "    " << style_.yellow("! " + head) << " (" << sim::counted(remark.runs, "run") << ")"
         << sim::replaced(said.substr(head.size()), "\n", "\n    ") << '\n';
  }
  for (const std::string& failure : file_.failures) text << failure;
  if (file_.failed > file_.failures.size()) {
    text << "    … " << file_.failed - file_.failures.size() << " more: seeds";
    for (const std::uint64_t seed : file_.more) text << ' ' << seed;
    text << (file_.failed > file_.failures.size() + file_.more.size() ? " …\n" : "\n");
  }
  print_text(out_, text.str() + file_.recurrence.text("    "));
  out_.flush();
  file_ = {};
}

void Summary::end(bool complete) {
  if (file_.passed + file_.failed != 0) print_file(current_);
  print_figures();
  out_ << style_.bold(sim::counted(passed_ + failed_, "run")) << ": " << passed_ << " passed, " << failed_ << " failed";
  if (!complete) out_ << "; interrupted, " << jobs_.size() - passed_ - failed_ << " not run";
  out_ << '\n';
}

}  // namespace tools
