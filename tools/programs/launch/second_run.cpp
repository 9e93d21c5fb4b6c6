#include "tools/programs/launch/second_run.hpp"

#include <algorithm>
#include <map>
#include <mutex>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/search/shrinking/failure.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/run_folder.hpp"
#include "tools/programs/launch/other_model.hpp"
#include "tools/programs/launch/test_programs.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"
#include "tools/runs/trace/trace_diff.hpp"

namespace tools {
namespace {

std::optional<Result> run_traced(const Job& job, const std::string& path, std::vector<core::RecordSink*> sinks) {
  OutputFile file{path};
  JsonlTrace trace{file, *job.scenario, job.seed};
  sinks.push_back(&trace);
  std::optional<Result> result = run_job(job, sinks);
  if (result) trace.end(result->outcome);
  return result;
}

void add_difference(const TraceDiff& diff, sim::Outcome& outcome) {
  const auto text = [](const Divergence& one) { return one.record ? cut(json_text(*one.record), 400) : "nothing"; };
  std::string detail = "a second run with this seed differed";
  if (!diff.equal())
    detail += " in line " + std::to_string(diff.line) + " of the trace:\n  first:  " + text(diff.a) +
              "\n  second: " + text(diff.b);
  const core::Instant at{diff.a.record ? diff.a.record->value("at", outcome.end.ns) : outcome.end.ns};
  outcome.judgement.violations.push_back({sim::kNotRepeatable, at, detail});
  ++outcome.judgement.violation_count;
  outcome.judgement.passed = false;
}

class FirstFailures {
 public:
  // No lower seed of this scenario has failed so far.
  bool add(const Job& job) {
    const std::scoped_lock lock{mutex_};
    std::uint64_t& lowest = seeds_.try_emplace(job.scenario, job.seed).first->second;
    lowest = std::min(lowest, job.seed);
    return lowest == job.seed;
  }

 private:
  std::mutex mutex_;
  std::map<const sim::Scenario*, std::uint64_t> seeds_;
};

void advise_on_model(const Job& job, Result& result) try {
  sim::Outcome& outcome = result.outcome;
  if (result.repeatable == false || outcome.count(core::Kind::loss) == 0 || !failure_of(*job.scenario, outcome)) return;
  if (const auto advice = advice_on_model(*job.scenario, job.seed))
    outcome.judgement.notes.push_back({*advice, sim::Note::Kind::only_posix});
} catch (const CutShort&) {
  return;  // the result holds without it
}

// Says whether a second run with the same seed was the same, and adds a warning that tells where the two part.
void compare(Result& result, const sim::Outcome& again) {
  const core::Config& group = result.job.scenario->group;
  sim::ProgramReport& report = result.outcome.programs;
  result.repeatable = digest_of(again) == digest_of(result.outcome);
  for (const std::string& warning : again.programs.warnings)
    if (std::ranges::find(report.warnings, warning) == report.warnings.end()) report.warnings.push_back(warning);
  const auto [first, second] = std::ranges::mismatch(report.printed, again.programs.printed);
  if (first == report.printed.end() && second == again.programs.printed.end()) return;
  const sim::PrintedLine& line = first != report.printed.end() ? *first : *second;
  report.warnings.push_back("the two runs differ from " + sim::in_seconds(line.at) + " on, when " +
                            group.members[line.node].name + " printed something else or at another time" +
                            (result.job.scenario->test->in_process
                                 ? "; a shared object usually does so because it reads uninitialised memory"
                                 : ""));
}

void confirm(const Job& job, Result& first) {
  const sim::Scenario again = without_options(*job.scenario);
  if (const std::optional<Result> second = run_job({&again, job.seed})) compare(first, second->outcome);
  std::vector<std::string>& warnings = first.outcome.programs.warnings;
  if (first.repeatable == false)
    warnings.insert(warnings.begin(),
                    "not repeatable: a second run differed, so this failure may not be reproducible; --twice shows "
                    "the first difference");
}

}  // namespace

core::Digest digest_of(const sim::Outcome& outcome) {
  core::Hasher all;
  all.word(outcome.digest.high), all.word(outcome.digest.low);
  for (const sim::PrintedLine& line : outcome.programs.printed)
    all.word(line.node), all.word(static_cast<std::uint64_t>(line.at.ns)), all.word(line.text.high);
  return all.digest();
}

void demand_same(Result& result, const sim::Outcome& again) {
  compare(result, again);
  if (*result.repeatable) return;
  result.outcome.judgement.rules.push_back({"repeatable", 1, true});
  add_difference({}, result.outcome);
}

std::optional<Result> run_twice(const Job& job, std::span<core::RecordSink* const> sinks) {
  const RunFolder folder{"twice"};
  const std::string first_path = folder.path() / "first.jsonl", second_path = folder.path() / "second.jsonl";
  const sim::Scenario again = without_options(*job.scenario);
  std::optional<Result> first = run_traced(job, first_path, {sinks.begin(), sinks.end()});
  const std::optional<Result> second = first ? run_traced({&again, job.seed}, second_path, {}) : std::nullopt;
  if (!second) return std::nullopt;
  compare(*first, second->outcome);
  first->outcome.judgement.rules.push_back({"repeatable", 1, !*first->repeatable});
  advise_on_model(job, *first);
  if (*first->repeatable) return first;
  TraceReader one{first_path}, other{second_path};
  add_difference(compare(one, other), first->outcome);
  return first;
}

Runner confirming_failures() {
  return [failures = std::make_shared<FirstFailures>()](const Job& job, std::span<core::RecordSink* const> sinks) {
    std::optional<Result> first = run_job(job, sinks);
    if (!first || first->outcome.judgement.passed || !job.scenario->test) return first;
    if (failures->add(job)) confirm(job, *first);
    advise_on_model(job, *first);
    return first;
  };
}

}  // namespace tools
