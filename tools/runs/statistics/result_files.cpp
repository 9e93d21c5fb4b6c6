#include "tools/runs/statistics/result_files.hpp"

#include "tools/runs/figures/client_waits.hpp"

namespace tools {

ResultFiles::ResultFiles(const std::vector<sim::Scenario>& scenarios, const RunOptions& options, const Jobs& jobs)
    : program_{options.program}, rows_{scenarios} {
  if (!options.junit.empty()) junit_.emplace(options.junit);
  if (!options.csv.empty()) csv_.emplace(options.csv);
  if (!options.report.empty() && jobs.size() > 1) page_.emplace(options.report);
  if (page_) setups_ = setups_of(jobs);
}

void ResultFiles::add(const Result& result) {
  if (results_.empty() || results_.back().scenario != result.job.scenario) results_.push_back({result.job.scenario});
  ScenarioResults& results = results_.back();
  results.seeds.add(result, program_);
  if (csv_) csv_->write(rows_.add(result));
  if (!page_) return;
  Distribution failovers;
  for (const sim::Span& failover : result.outcome.judgement.failovers) failovers.add(failover.length());
  results.failover.add(failovers, result.job.seed);
  results.figures.add(result);
  results.ack.add(result.waits->answered, result.job.seed);
}

void ResultFiles::end() {
  JunitSuite suite{"bellwether", {}};
  for (const ScenarioResults& results : results_)
    suite.cases.push_back(junit_case(results.scenario->file, *results.scenario, results.seeds));
  report_to_ci(suite, junit_);
  if (csv_) csv_->write(rows_.end());
  if (csv_) csv_->commit();
  if (page_) page_->write(statistics_page(results_, setups_)), page_->commit();
}

}  // namespace tools
