// What CI and plots get of all runs of a command: JUnit XML, annotations, CSV, the page of statistics.
#pragma once

#include <optional>
#include <vector>
#include "tools/base/output_file.hpp"
#include "tools/runs/statistics/results_csv.hpp"
#include "tools/runs/statistics/statistics_page.hpp"

namespace tools {

class ResultFiles {
 public:
  // Opens those that the options ask for; the report only if there are several jobs. Throws BadInput.
  ResultFiles(const std::vector<sim::Scenario>& scenarios, const RunOptions& options, const Jobs& jobs);

  void add(const Result& result);  // scenario by scenario. REQUIRES for CSV and page: it has its `times`
  void end();                      // without it no file appears; throws BadInput

 private:
  std::string program_;
  ResultsCsv rows_;
  std::vector<ScenarioResults> results_;
  std::vector<StudySetup> setups_;  // for the page
  std::optional<OutputFile> junit_, csv_, page_;
};

}  // namespace tools
