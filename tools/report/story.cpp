#include "tools/report/story.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/group/voters.hpp"
#include "sim/scenario/units.hpp"
#include "tools/report/detector.hpp"
#include "tools/report/excerpt.hpp"
#include "tools/report/findings.hpp"
#include "tools/report/program_stats.hpp"
#include "tools/trace/fault_text.hpp"
#include "tools/trace/group_text.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

constexpr std::size_t kFirstLines = 14, kLastLines = 6;  // that a long story keeps

}  // namespace

Story::Story(const sim::Scenario& scenario)
    : scenario_(scenario),
      record_text_(scenario),
      timeline_(scenario),
      leads_(scenario.group.size(), 0),
      voters_(core::founders_of(scenario.group)) {}

void Story::on(const Record& record) {
  timeline_.on(record);
  switch (record.kind) {
    case Kind::start:
    case Kind::restart:
    case Kind::crash:
    case Kind::pause:
    case Kind::resume:
    case Kind::leave:
      return on_node(record);
    case Kind::deliver:
      return on_deliver(record);
    case Kind::snapshot:
      return add_line(record.at, record_text_.sentence(record));
    case Kind::lie:
    case Kind::refused:
      return on_refusal(record);
    case Kind::role:
      return on_role(record);
    case Kind::fault:
    case Kind::heal:
      return on_fault(record);
    case Kind::violation:
      if (violated_.insert(record.more->text).second)
        add_line(record.at, record.more->text + " is violated for the first time");
      return;
    default:
      return;
  }
}

void Story::on_node(const Record& record) {
  const Record& first = group_.first;
  const bool same = first.kind == record.kind && first.forgot == record.forgot && first.left == record.left;
  if (group_.members.empty() || !same || first.at != record.at) {
    flush_group();
    group_ = {record, {}};
  }
  group_.members.push_back(record.node);
  if (record.kind == Kind::crash || record.kind == Kind::pause)
    on_leader_lost(record, leads_[record.node], record.kind == Kind::crash ? "crashed" : "was paused");
  if (record.kind != Kind::crash) return;
  leads_[record.node] = 0;
  recovering_.erase(record.node);
}

void Story::on_role(const Record& record) {
  const core::Epoch led = std::exchange(leads_[record.node], record.role == core::Role::leader ? record.epoch : 0);
  if (record.role != core::Role::recovering) recovering_.erase(record.node);
  if (record.role == core::Role::recovering && recovering_.insert(record.node).second)
    add_line(record.at, record_text_.sentence(record));
  if (record.role == core::Role::leader) {
    std::string text = record_text_.sentence(record);
    if (loss_ && record.epoch > newest_)
      text += ", " + sim::in_seconds(record.at - loss_->at) + " after " + loss_->text;
    if (record.epoch > newest_) loss_.reset();
    newest_ = std::max(newest_, record.epoch);
    add_line(record.at, text);
  } else if (led != 0) {
    nlohmann::ordered_json fields = record_text_.fields(record);
    fields["led"] = led;
    add_line(record.at, record_text(fields));
    on_leader_lost(record, led, "stepped down");
  }
}

void Story::on_leader_lost(const Record& record, core::Epoch led, const std::string& how) {
  if (led != 0 && led == newest_ && !loss_) loss_ = {record.at, record_text_.name(record.node) + " " + how};
}

void Story::on_fault(const Record& record) {
  const std::string text = fault_text(record, scenario_);
  if (!text.empty()) add_line(record.at, text);
}

// One line for each change of the voters, when the first node delivers it.
void Story::on_deliver(const Record& record) {
  if (record.event == nullptr || !core::changes_voters(*record.event)) return;
  if (!voter_changes_.insert(record.id).second) return;
  const core::MemberSet before = std::exchange(voters_, core::voters_in(record.event->payload, leads_.size()));
  std::vector<core::Member> voters, added, removed;
  for (core::Member member = 0; member < leads_.size(); ++member) {
    if (voters_.has(member)) voters.push_back(member);
    if (voters_.has(member) && !before.has(member)) added.push_back(member);
    if (!voters_.has(member) && before.has(member)) removed.push_back(member);
  }
  std::string text = "the voters are now " + members_text(voters, scenario_.group);
  if (!added.empty()) text += ", with " + members_text(added, scenario_.group);
  if (!removed.empty()) text += ", without " + members_text(removed, scenario_.group);
  add_line(record.at, text);
}

void Story::on_refusal(const Record& record) {
  if (refusals_.insert({record.node, record.peer}).second) add_line(record.at, record_text_.sentence(record));
}

void Story::flush_group() {
  if (group_.members.empty()) return;
  lines_.push_back({group_.first.at, record_text_.sentence(group_.first, group_.members)});
  group_.members.clear();
}

void Story::add_line(core::Instant at, std::string text) {
  flush_group();
  lines_.push_back({at, std::move(text)});
}

std::string Story::text(const Result& result, const Style& style, const std::string& program) {
  flush_group();
  const sim::Outcome& outcome = result.outcome;
  const bool explainable = !outcome.judgement.passed && result.job.mode == Mode::sim;
  const std::string hint = explainable ? "  explain: " + explain_command(program, result.job) + "\n" : "";
  const std::string picture = timeline_.draw(outcome.end, outcome.judgement.leaderless, style);
  return title(result, style) + "\n" + picture + (picture.empty() ? "" : "\n") + lines_text() + "\n" +
         (scenario_.test ? program_stats_text(outcome) + program_warnings_text(outcome, style) : figures(outcome)) +
         "\n" + verdict(result, style) + "  repeat: " + repeat_command(program, result.job) + "\n" + hint;
}

std::string Story::title(const Result& result, const Style& style) const {
  const core::Config& group = scenario_.group;
  const std::string rules = scenario_.test
                                ? ", test " + scenario_.test->test
                                : ", quorum of " + std::to_string(group.quorum_of(core::founders_of(group).count()));
  std::string out = style.bold(scenario_.name) + " · seed " + std::to_string(result.job.seed) + " · " +
                    sim::counted(group.size(), "node") + rules + " · " + sim::show(scenario_.duration) +
                    (result.job.mode == Mode::sim ? " of virtual time\n" : ", live\n");
  if (!scenario_.description.empty()) out += style.faint(scenario_.description) + "\n";
  return out;
}

std::string Story::lines_text() const {
  const std::size_t width = lines_.empty() ? 0 : sim::in_seconds(lines_.back().at).size();
  const bool all = lines_.size() <= kFirstLines + kLastLines + 1;
  std::string out;
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    const std::size_t left = lines_.size() - i;
    if (!all && i >= kFirstLines && left > kLastLines) {
      if (i == kFirstLines)
        out += "  " + std::string(width, ' ') + "  … " + std::to_string(left - kLastLines) + " more\n";
      continue;
    }
    out += "  " + right_aligned(sim::in_seconds(lines_[i].at), width) + "  " + lines_[i].text + "\n";
  }
  return out;
}

std::string Story::figures(const sim::Outcome& outcome) const {
  const auto count = [&](Kind kind) { return std::to_string(outcome.count(kind)); };
  const sim::Judgement& judgement = outcome.judgement;
  const auto row = [](const std::string& name, const std::string& text) {
    return "  " + padded(name, 18) + text + "\n";
  };
  std::string leader = "none";
  if (judgement.leader != core::kNobody)
    leader = record_text_.name(judgement.leader) + ", in epoch " + std::to_string(judgement.epoch);
  return row("final leader", leader) +
         row("availability",
             "a connected majority was without a leader for at most " + sim::in_seconds(judgement.longest_leaderless)) +
         row("events", count(Kind::submit) + " accepted, " + count(Kind::ack) + " acknowledged, " +
                           count(Kind::reject) + " rejected; " + count(Kind::deliver) + " deliveries at " +
                           sim::counted(scenario_.group.size(), "node")) +
         row("failure detector", detector_text(judgement.detector)) +
         row("messages",
             count(Kind::send) + " sent, " + count(Kind::recv) + " received, " + count(Kind::drop) + " lost");
}

std::string Story::verdict(const Result& result, const Style& style) const {
  const sim::Judgement& judgement = result.outcome.judgement;
  std::string out = findings(result, style, "  ");
  for (const sim::Expectation& expectation : judgement.expectations)
    if (expectation.held) out += "  " + style.mark(true) + " " + expectation.name + ": " + expectation.detail + "\n";
  for (const std::string& note : judgement.notes) out += "  " + style.faint("· " + note) + "\n";
  const std::string word = judgement.passed ? style.green("passed") : style.red("failed");
  const std::vector<std::string> expected = expected_violations();
  const bool demonstrates = judgement.passed && !expected.empty();
  return out + "  " + style.mark(judgement.passed) + " " + style.bold(word) +
         (demonstrates ? ": violated " + list_text(expected) + ", as the scenario expects" : "") + "; digest " +
         result.outcome.digest.hex() + "\n";
}

std::vector<std::string> Story::expected_violations() const {
  std::vector<std::string> out;
  for (const std::string& invariant : scenario_.expect.violations)
    if (violated_.contains(invariant)) out.push_back(invariant);
  return out;
}

}  // namespace tools
