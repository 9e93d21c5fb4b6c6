#include "tools/search/check/check_report.hpp"

#include <algorithm>

#include "sim/base/text/json.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/search/fuzz/regress_file.hpp"

namespace tools {
namespace {

using Ended = CheckReport::Ended;

std::string counted(std::uint64_t count, const std::string& thing) {
  return with_commas(count) + " " + thing + (count == 1 ? "" : "s");
}

// "1 crash, 1 lost message, ..."
std::string bounds_in_words(const sim::Bounds& bounds) {
  std::string text = with_commas(bounds.crashes) + (bounds.crashes == 1 ? " crash" : " crashes");
  const auto add = [&](std::uint64_t count, const std::string& thing) {
    if (count > 0) text += ", " + counted(count, thing);
  };
  add(bounds.losses, "lost message");
  add(bounds.duplicates, "duplicated message");
  add(bounds.suspicions, "wrong suspicion");
  add(bounds.hangs, "hanging disk");
  add(bounds.leaves, "leaving node");
  if (bounds.replace) text += " that may be replaced";
  add(bounds.submits, "submission");
  return text;
}

std::string order_in_words(const sim::Bounds& bounds) {
  if (bounds.late == sim::Bounds::kAny) return "arrive in any order";
  if (bounds.late == 0) return "arrive in the order of sending";
  return "arrive in the order of sending, but for " + counted(bounds.late, "link") + " overtaken by the others";
}

std::string reason_in_words(const CheckReport& report) {
  switch (report.ended) {
    case Ended::states:
      return "the bound of " + counted(report.limits.states, "distinct state") + " was reached";
    case Ended::depth:
      return "the bound of " + counted(report.limits.depth, "step") + " in a row was reached";
    case Ended::time:
      return "the time was up";
    default:
      return "it was interrupted";
  }
}

const char* name_of(Ended ended) {
  switch (ended) {
    case Ended::states:
      return "states";
    case Ended::depth:
      return "depth";
    case Ended::time:
      return "time";
    default:
      return "interrupted";
  }
}

std::string figures_text(const CheckReport& report) {
  return counted(report.figures.states, "distinct state") + ", " + counted(report.figures.steps, "step") +
         ", deepest " + with_commas(report.figures.deepest);
}

std::string bounds_text(const CheckReport& report) {
  const sim::Bounds& bounds = report.bounds;
  const std::string together =
      bounds.together < bounds.total() ? "at most " + with_commas(bounds.together) + " of these in a run, " : "";
  return "  group     " + counted(report.group->group.size(), "node") + ", epochs up to " + with_commas(bounds.epochs) +
         "\n  up to     " + bounds_in_words(bounds) + "\n  when      " + together +
         (bounds.anytime
              ? "at any time"
              : "only while the group is at rest" + std::string{bounds.losses > 0 ? "; losses at any time" : ""}) +
         "\n  messages  " + order_in_words(bounds) + "\n";
}

std::string found_text(const CheckReport& report, const std::string& program, const Style& style) {
  sim::Scenario small = report.result->shrunk.scenario;
  small.file = report.out;
  return style.red("violated: " + report.result->after.signature) + "\n  how    " + report.result->after.detail +
         "\n  path   " + size_in_words(small) + "; " + minimality_in_words(report.result->shrunk) + "\n  after  " +
         figures_text(report) + "\n  file   " + report.out + "\n  again  " +
         repeat_command(program, {&small, small.seed}) + "\n  why    " +
         explain_command(program, {&small, small.seed}) + "\n";
}

Json violation_json(const CheckReport& report) {
  const ShrinkResult& result = *report.result;
  return {{"invariant", result.after.signature},
          {"detail", result.after.detail},
          {"steps", result.shrunk.scenario.steps.size()},
          {"one_minimal", result.shrunk.one_minimal},
          {"file", report.out}};
}

// What is said of another scope than the last is only about its last search.
CheckReport narrowed(CheckReport report) {
  report.bounds = report.bounds_of_search();
  return report;
}

std::string verdict_text(const CheckReport& report, const Style& style) {
  std::string text;
  if (report.ended == Ended::exhausted)
    text = style.bold("exhausted") + ": no violation in any run within these bounds\n";
  else
    text = style.bold("not exhausted") + ": " + reason_in_words(report) + "; no violation so far within these bounds\n";
  text += bounds_text(report) + "  explored  " + figures_text(report) +
          (report.ended == Ended::exhausted ? "" : "; " + counted(report.figures.frontier, "state") + " still open") +
          "\n";
  if (report.ended != Ended::exhausted && report.explored > 0)
    text += "all runs with up to " + counted(report.explored, "external event") +
            " (crash, loss, submission ...) were explored\n";
  if (report.figures.beyond > 0)
    text += counted(report.figures.beyond, "step") + " led beyond epoch " + with_commas(report.bounds.epochs) +
            " and were not followed\n";
  return text;
}

Json report_json(const CheckReport& report) {
  const bool exhausted = report.ended == Ended::exhausted;
  Json json{{"verdict", report.result ? "violated" : exhausted ? "exhausted" : "not exhausted"}};
  json["bound"] = report.result || exhausted ? Json() : Json(name_of(report.ended));
  json["nodes"] = report.group->group.size();
  json["within"] = bounds_json(report.bounds);
  json["explored_together"] = report.explored;
  json["states"] = report.figures.states;
  json["steps"] = report.figures.steps;
  json["deepest"] = report.figures.deepest;
  json["frontier"] = report.figures.frontier;
  json["beyond"] = report.figures.beyond;
  return json;
}

// The command has explored everything only if it has in each scope. If one has not, that one is named first.
std::vector<CheckReport> in_order_of_telling(std::span<const CheckReport> reports) {
  std::vector<CheckReport> told{reports.front()};
  for (const CheckReport& other : reports.subspan(1)) told.push_back(narrowed(other));
  const auto open = std::ranges::find_if(told, [](const CheckReport& one) { return one.ended != Ended::exhausted; });
  if (open != told.end()) std::rotate(told.begin(), open, open + 1);
  return told;
}

}  // namespace

sim::Bounds CheckReport::bounds_of_search() const {
  sim::Bounds limited = bounds;
  limited.together = searched;
  return limited;
}

void CheckReport::note(const sim::Search& search, Ended how) {
  ended = how;
  if (how == Ended::exhausted) explored = searched;
  figures = search.figures();
}

Ended end_of(const sim::Search& search, const sim::SearchLimits& limits) {
  if (search.counterexample()) return Ended::found;
  if (search.exhausted()) return Ended::exhausted;
  return search.figures().states >= limits.states ? Ended::states : Ended::depth;
}

std::string stage_in_words(const CheckReport& report) {
  return counted(report.group->group.size(), "node") + ", " + with_commas(report.searched) + " of " +
         counted(report.bounds.total(), "event");
}

std::string check_text(std::span<const CheckReport> reports, const std::string& program, const Style& style) {
  const CheckReport& last = reports.front();
  if (last.result) return found_text(last, program, style);
  std::string text;
  for (const CheckReport& report : in_order_of_telling(reports))
    text += (text.empty() ? "" : "\n") + verdict_text(report, style);
  if (last.limits.shards > 1)
    text += "this is shard " + std::to_string(last.limits.shard + 1) + " of " + std::to_string(last.limits.shards) +
            "; the others explore the rest\n";
  return text;
}

Json check_json(std::span<const CheckReport> reports, const std::string& search) {
  const std::vector<CheckReport> told = in_order_of_telling(reports);
  const CheckReport& first = told.front();
  Json json = report_json(first);
  json["shard"] = {{"index", first.limits.shard + 1}, {"count", first.limits.shards}, {"search", search}};
  json["violation"] = first.result ? violation_json(first) : Json();
  json["other_searches"] = Json::array();
  for (const CheckReport& other : std::span{told}.subspan(1)) json["other_searches"].push_back(report_json(other));
  return json;
}

Json bounds_json(const sim::Bounds& bounds) {
  const Json late = bounds.late == sim::Bounds::kAny ? Json("any") : Json(bounds.late);
  return {{"crashes", bounds.crashes},       {"losses", bounds.losses},
          {"duplicates", bounds.duplicates}, {"suspicions", bounds.suspicions},
          {"hangs", bounds.hangs},           {"leaves", bounds.leaves},
          {"submits", bounds.submits},       {"late", late},
          {"epochs", bounds.epochs},         {"together", bounds.most_together()},
          {"anytime", bounds.anytime},       {"replace", bounds.replace}};
}

std::string with_commas(std::uint64_t number) {
  std::string text = std::to_string(number);
  for (std::size_t end = text.size(); end > 3; end -= 3) text.insert(end - 3, ",");
  return text;
}

}  // namespace tools
