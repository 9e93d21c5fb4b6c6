#include "tools/runs/report/story.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "core/group/voters.hpp"
#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/group_text.hpp"
#include "sim/judge/facts/running_leaders.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/units.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/runs/report/detector.hpp"
#include "tools/runs/report/figure_text.hpp"
#include "tools/runs/report/findings.hpp"
#include "tools/runs/report/judged_time.hpp"
#include "tools/runs/report/notable_overlaps.hpp"
#include "tools/runs/report/open_ends.hpp"
#include "tools/runs/report/program_stats.hpp"
#include "tools/runs/report/recurrence.hpp"
#include "tools/runs/report/rule_accounts.hpp"
#include "tools/runs/report/story_folds.hpp"
#include "tools/runs/report/waits_text.hpp"

namespace tools {
namespace {

using core::Kind;

std::string leader_text(const sim::Scenario& scenario, const sim::Judgement& judgement) {
  std::string text = "none";
  if (judgement.leader != core::kNobody)
    text = scenario.group.members[judgement.leader].name + ", in epoch " + std::to_string(judgement.epoch);
  text += "; " + sim::counted(judgement.leader_changes, "change");
  const std::optional<sim::Span> gap = open_gap(judgement);
  if (gap && !judgement.first_election) return text + "; a quorum was leaderless " + to_the_end(gap->from);
  if (!judgement.first_election)
    return text + "; a quorum was leaderless for at most " + sim::in_seconds(judgement.longest_leaderless);
  text += "; first election " + sim::in_seconds(*judgement.first_election);
  const core::Duration failover = judgement.longest_failover;
  if (gap) text += "; a quorum was leaderless " + to_the_end(gap->from);
  if (!gap && !judgement.failovers.empty()) text += "; failover at most " + sim::in_seconds(failover);
  if (!gap && judgement.longest_later > failover)
    text += "; later a quorum was leaderless for at most " + sim::in_seconds(judgement.longest_later);
  core::Duration without_quorum;
  for (const sim::Span& span : judgement.without_quorum) without_quorum = without_quorum + (span.to - span.from);
  if (!judgement.without_quorum.empty()) text += "; no quorum for " + sim::in_seconds(without_quorum);
  return text;
}

void add_two_leaders(const Result& result, std::vector<Figure>& figures) {
  const std::vector<sim::TwoLeaders>& all = result.outcome.judgement.two_leaders;
  const std::optional<sim::TwoLeaders> longest = sim::longest_of(all);
  if (!longest) return;
  const std::string others = all.size() > 1 ? "; the longest of " + sim::counted(all.size(), "such time") : "";
  figures.push_back(
      {"two leaders", text_of(*longest, result.job.scenario->group) + others, notable_overlaps(result).empty()});
}

void add_counts(const sim::Outcome& outcome, std::vector<Figure>& figures) {
  const auto& [submitted, acknowledged, rejected, lost] = outcome.judgement.events;
  std::string text = submitted == 0
                         ? "none submitted"
                         : std::to_string(submitted) + " submitted, " + std::to_string(acknowledged) + " acknowledged";
  if (rejected > 0) text += ", " + std::to_string(rejected) + " rejected";
  if (lost > 0)
    text += (rejected > 0 ? "; " : ", ") + std::to_string(lost) +
            (rejected > 0 ? " of the acknowledged lost" : " of them lost");
  figures.push_back({"events", text});
}

void add_waits(const Result& result, std::vector<Figure>& figures) {
  if (const std::string text = waits_text(result); !text.empty()) figures.push_back({"clients' waits", text});
  if (const std::string text = unanswered_text(result); !text.empty()) figures.push_back({"unanswered", text});
}

void add_traffic(const sim::Outcome& outcome, std::vector<Figure>& figures) {
  const auto count = [&](Kind kind) { return std::to_string(outcome.count(kind)); };
  figures.push_back({"messages",
                     count(Kind::send) + " sent, " + count(Kind::recv) + " received, " + count(Kind::drop) + " lost",
                     true});
}

// The figures that no other line has.
void add_from_table(const Result& result, std::vector<Figure>& figures) {
  constexpr std::array kOneOfEachSubject{"suspicions_taken_back",
                                         "messages:",
                                         "election_messages",
                                         "election_messages:ELECTION",
                                         "bytes_per_node",
                                         "acknowledged_per_s",
                                         "ack_p50_ms",
                                         "delivery_p50_ms",
                                         "held_events"};
  const FigureValues values = figure_values(result);
  for (const std::string_view name : kOneOfEachSubject) {
    const std::string subject{figure_kind(name).subject};
    const std::string text = subject_text(subject, values);
    if (!text.empty()) figures.push_back({subject, text, true});
  }
}

void add_judged_times(const sim::Outcome& outcome, std::vector<Figure>& figures) {
  for (const sim::JudgedTime& time : outcome.judgement.judged) {
    const bool idle = time.invariant == "progress" && outcome.count(Kind::submit) == 0;
    if (time.waited > core::Duration{}) figures.push_back({"events waited", waited_text(time), true});
    figures.push_back(
        {std::string{time.invariant} + " judged", idle ? "nothing: there was no event" : judged_text(time), true});
  }
}

}  // namespace

Story::Story(const sim::Scenario& scenario, bool details)
    : scenario_(scenario), details_(details), lines_(scenario), timeline_(lines_.facts()) {}

void Story::on(const core::Record& record) {
  lines_.on(record);
  timeline_.on(record);
}

std::string Story::text(const Result& result, const Style& style, const std::string& program) {
  const sim::Outcome& outcome = result.outcome;
  const bool explainable = !outcome.judgement.passed && result.job.mode == Mode::sim;
  std::string hint = explainable ? "  explain: " + explain_command(program, result.job) + "\n" : "";
  if (explainable && can_be_confirmed_live(scenario_))
    hint += "  confirm: " + confirm_command(program, result.job) + "\n";
  Recurrence recurrence;
  recurrence.add(result);
  hint += recurrence.text("  ");
  if (result.waits) timeline_.show(result.waits->stalls);
  const std::string picture =
      timeline_.draw(outcome.end, outcome.judgement.leaderless, style, outcome.judgement.without_quorum);
  return title(result, style) + "\n" + picture + (picture.empty() ? "" : "\n") + lines_text(result) + "\n" +
         figures(result) +
         (node_traits(scenario_).serve_requests ? program_stats_text(outcome) + program_warnings_text(outcome, style)
                                                : "") +
         (details_ || node_traits(scenario_).serve_requests ? "\n" : "") + verdict(result, style) +
         "  repeat: " + repeat_command(program, result.job) + "\n" + hint;
}

std::string Story::title(const Result& result, const Style& style) const {
  const core::Config& group = scenario_.group;
  const std::string rules =
      scenario_.test && !has_clients(scenario_) ? (scenario_.servers ? " with servers" : " with programs")
      : scenario_.test                          ? ", test " + scenario_.test->test
                       : ", quorum of " + std::to_string(group.quorum_of(core::founders_of(group).count()));
  std::string out = style.bold(inert_text(with_variant(scenario_.name, scenario_), Keep::nothing)) + " · seed " +
                    std::to_string(result.job.seed) + " · " + sim::counted(group.size(), "node") + rules + " · " +
                    sim::show(scenario_.duration) + (result.job.mode == Mode::sim ? " of virtual time\n" : ", live\n");
  if (!scenario_.description.empty()) out += style.faint(inert_text(scenario_.description)) + "\n";
  return out;
}

std::string Story::lines_text(const Result& result) {
  const std::vector<StoryLine> lines = lines_.in_hindsight(result);
  const std::vector<Fold> folds = details_ ? std::vector(lines.size(), Fold::shown) : folds_of(lines);
  const std::size_t width = lines.empty() ? 0 : sim::in_seconds(lines.back().at).size();
  std::string out;
  std::size_t folded = 0;  // since the last line that is shown
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (folds[i] == Fold::middle) ++folded;
    if (folds[i] != Fold::shown) continue;
    if (folded > 0)
      out += "  " + std::string(width, ' ') + "  … " + std::to_string(std::exchange(folded, 0)) + " more\n";
    out += "  " + right_aligned(sim::in_seconds(lines[i].at), width) + "  " + lines[i].text + "\n";
  }
  if (std::ranges::any_of(folds, [](Fold fold) { return fold != Fold::shown; }))
    out += "  " + std::string(width, ' ') + "  (shortened; --details tells the whole story)\n";
  return out;
}

std::vector<Figure> figures_of(const Result& result) {
  const sim::Scenario& scenario = *result.job.scenario;
  const sim::Outcome& outcome = result.outcome;
  const bool are_built_in = !node_traits(scenario).serve_requests;
  std::vector<Figure> figures;
  if (sim::knows_leaders(scenario)) figures.push_back({"final leader", leader_text(scenario, outcome.judgement)});
  add_two_leaders(result, figures);
  if (are_built_in || outcome.judgement.events.lost > 0) add_counts(outcome, figures);
  if (result.waits) add_waits(result, figures);
  if (const sim::DetectorReport& detector = outcome.judgement.detector; knows_suspicions(scenario))
    figures.push_back({"failure detector", detector_text(detector), are_built_in && detector.false_suspicions == 0});
  if (are_built_in) add_traffic(outcome, figures);
  add_from_table(result, figures);
  if (are_built_in) add_judged_times(outcome, figures);
  return figures;
}

std::string Story::figures(const Result& result) const {
  constexpr std::size_t kName = 18, kNameWithDetails = 27;  // columns
  std::string out;
  for (const Figure& figure : figures_of(result))
    if (details_ || !figure.is_detail)
      out += "  " + padded(figure.name, details_ ? kNameWithDetails : kName) + figure.text + "\n";
  return out;
}

std::string Story::verdict(const Result& result, const Style& style) const {
  const sim::Judgement& judgement = result.outcome.judgement;
  std::string out = findings(result, style, "  ", details_);
  const bool in_full = details_ || !node_traits(scenario_).have_roles;  // the rules of a test differ from file to file
  for (const sim::Expectation& expectation : judgement.expectations)
    if (in_full && expectation.account().status() == sim::RuleAccount::Status::held)
      out += "  " + (expectation.name == "violations" ? "·" : style.mark(true)) + " " + expectation.name + ": " +
             expectation.detail + "\n";
  out += in_full ? held_text(judgement.rules, style) : held_summary(judgement.rules, style);
  if (details_) out += skipped_text(judgement.rules, style);
  out += untested_text(judgement, style);
  for (const sim::Note& note : judgement.notes)
    if (note.kind != sim::Note::Kind::unexercised && note.kind != sim::Note::Kind::only_posix)
      out += "  " + (note.is_in_each_report() ? style.yellow("! " + note.text) : style.faint("· " + note.text)) + "\n";
  const std::string word = judgement.passed ? style.green("passed") : style.red("failed");
  const std::vector<std::string> expected = expected_violations();
  const bool demonstrates = judgement.passed && !expected.empty();
  return out + "  " + style.mark(judgement.passed) + " " + style.bold(word) +
         (demonstrates ? ": violated " + list_text(expected) + ", as the scenario expects" : "") +
         (result.job.mode == Mode::sim ? "; digest " + result.outcome.digest.hex() : "") + "\n";
}

std::vector<std::string> Story::expected_violations() const {
  std::vector<std::string> out;
  for (const std::string& invariant : scenario_.expect.violations)
    if (lines_.is_violated(invariant)) out.push_back(invariant);
  return out;
}

}  // namespace tools
