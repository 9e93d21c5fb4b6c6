#include "tools/programs/debug/debug_target.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/search/shrinking/failure.hpp"
#include "tools/base/flag_values.hpp"
#include "tools/runs/explain/completion.hpp"
#include "tools/runs/explain/explain.hpp"
#include "tools/runs/explain/step_text.hpp"
#include "tools/runs/report/progress.hpp"

namespace tools {
namespace {

struct SeenEnough {};

void print_failure(const Breakpoint& point, const std::string& name, const std::string& detail) {
  point.print(name + " at " + sim::in_seconds(point.at) + ": " + detail.substr(0, detail.find("; the end of ")) + "\n");
}

// If the user has chosen another node, that stops at the same time.
void aim_at_call(const NodeCall& call, Breakpoint& point) {
  point.at = call.at;
  if (point.node != core::kNobody && point.node != call.node) return;
  point.node = call.node;
  point.call = call.call;
}

}  // namespace

Breakpoint DebugTarget::probe() {
  return {.at = core::Instant::never(), .on_call = std::bind_front(&CallHistory::add, &calls_)};
}

// A forbidden line often begins the report of a crash, so it reads on for a moment.
void DebugTarget::on(const core::Record& record) {
  const RecordIndex wanted = std::min(record_, violation_);
  const bool awaits_answer = wanted < graph_.size() && graph_.at(wanted).kind == core::Kind::request;
  if (wanted < graph_.size() && !awaits_answer && record.at > graph_.at(wanted).at + core::Duration::ms(50))
    throw SeenEnough{};
  graph_.on(record);
  if (record_ != kNoRecord || record.kind != core::Kind::violation ||
      std::ranges::count(scenario_.expect.tolerated, record.more->text) > 0)
    return;
  if (violation_ == kNoRecord || (graph_.at(violation_).more->text == "never" &&
                                  graph_.at(violation_).node == record.node && record.more->text == "server-ended"))
    violation_ = graph_.size() - 1;
}

void DebugTarget::find(const sim::Scenario& probed, Breakpoint& point) {
  sim::Outcome outcome;
  const std::optional<sim::Failure> failure = [&]() -> std::optional<sim::Failure> {
    RunProgress progress{probed};
    try {
      return sim::try_out(probed, probed.seed, &outcome, std::array<core::RecordSink*, 2>{this, &progress});
    } catch (const SeenEnough&) {
      return std::nullopt;
    }
  }();
  if (record_ != kNoRecord) return aim_at_record(record_, point);
  const auto unmet = std::ranges::find(outcome.judgement.expectations, false, &sim::Expectation::held);
  if (violation_ != kNoRecord) {
    const core::Record& found = graph_.at(violation_);
    point.at = happened_at(found);
    print_failure(point, found.more->text, found.more->detail);
  } else if (failure) {
    point.at = failure->signature == "expect leader_within" ? leader_overdue_at(scenario_, outcome) : failure->at;
    print_failure(point, failure->signature, failure->detail);
  } else if (unmet != outcome.judgement.expectations.end()) {
    print_failure(point, "expect " + unmet->name, unmet->detail);
  }
  const NodeCall* const crash = calls_.first_crash();
  if (crash != nullptr && crash->at <= point.at && (point.node == core::kNobody || point.node == crash->node))
    return aim_at_call(*crash, point);
  if (violation_ == kNoRecord && !failure && outcome.judgement.passed)
    return point.print("nothing fails in this one run, so it stops at its end\n");
  aim_at_violation(point);
}

void DebugTarget::aim_at_violation(Breakpoint& point) const {
  const Completion completion = completion_of(graph_, violation_, scenario_);
  if (violation_ != kNoRecord) point.at_violation = graph_.at(violation_).more->text;
  if (completion.record() != kNoRecord) {
    aim_at_record(completion.record(), point);
    if (!point.call || point.at_violation != "never") return;
    point.goes_on = lines_after(completion.record());
    const std::string traceback = traceback_until(completion.record());
    point.print(traceback);
    if (!traceback.empty()) point.other_places = "The traceback above shows where the exception was raised.\n";
    return;
  }
  point.print(completion.why_none + "; so there is no call to stop in\n");
  if (violation_ != kNoRecord && point.node == core::kNobody &&
      !sim::rule_named(point.at_violation).is(sim::failure::kOfNoNode))
    point.node = graph_.at(violation_).node;
}

void DebugTarget::aim_at_record(RecordIndex record, Breakpoint& point) const {
  if (record >= graph_.size())
    wrong_usage("--record: this run has only " + sim::counted(graph_.size(), "record") +
                "; give the same --seed, --set and --program as to `explain`");
  if (record != violation_)
    point.print((violation_ == kNoRecord ? "record " : "completed by record ") + std::to_string(record) + ": " +
                cut(StepText{graph_, scenario_}.of(record), 300) + "\n");
  if (const CallHistory::Entry* call = calls_.maker_of(record)) {
    point.other_places = nearby_lines(*call);
    return aim_at_call(*call, point);
  }
  point.print("no write, send or exit of a program made record " + std::to_string(record) +
              "; so there is no call to stop in\n");
  point.at = happened_at(graph_.at(record));
  if (point.node == core::kNobody) point.node = graph_.at(record).node;
}

std::vector<std::string> DebugTarget::lines_after(RecordIndex line) const {
  constexpr std::size_t kMost = 40;
  std::vector<std::string> lines;
  for (RecordIndex index = line + 1; index < graph_.size() && lines.size() < kMost; ++index)
    if (const core::Record& r = graph_.at(index); r.kind == core::Kind::log && r.node == graph_.at(line).node)
      lines.push_back(r.more->text);
  return lines;
}

// Python prints it when the frames are gone, and its message last.
std::string DebugTarget::traceback_until(RecordIndex line) const {
  const core::Record& last = graph_.at(line);
  const auto is_line = [&](const core::Record& r) {
    return r.kind == core::Kind::log && r.node == last.node && r.at + core::Duration::ms(50) >= last.at;
  };
  std::string text;
  for (RecordIndex index = line; index != kNoRecord; index = graph_.last(is_line, index)) {
    const std::string& printed = graph_.at(index).more->text;
    text.insert(0, "  " + cut(printed, 300) + "\n");
    if (printed.ends_with("Traceback (most recent call last):")) return index == line ? "" : text;
  }
  return "";
}

std::string DebugTarget::nearby_lines(const CallHistory::Entry& call) const {
  constexpr int kMost = 3;
  const auto is_line = [&](const core::Record& r) {
    return r.kind == core::Kind::log && r.node == call.node && r.at <= call.at;
  };
  std::string text;
  RecordIndex index = graph_.last(is_line, graph_.size());
  for (int count = 0; count < kMost && index != kNoRecord; ++count) {
    text.insert(0, "  --record " + std::to_string(index) + "  " + sim::in_seconds(graph_.at(index).at) + "  " +
                       cut(graph_.at(index).more->text, kMostQuoted) + "\n");
    index = graph_.last(is_line, index);
  }
  return text.empty() ? "Let the code print a line, and stop there.\n"
                      : "Stop at one of the node's last lines:\n" + text;
}

}  // namespace tools
