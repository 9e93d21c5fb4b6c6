#include "tools/statistics/results_csv.hpp"

#include <algorithm>
#include <utility>
#include "sim/scenario/decode.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/report/findings.hpp"
#include "tools/statistics/csv_cells.hpp"
#include "tools/statistics/run_times.hpp"

namespace tools {
namespace {

struct CsvCell {
  std::string column, value;
};

std::string csv_line(const std::vector<CsvCell>& cells, std::string CsvCell::*part) {
  std::vector<std::string> texts;
  texts.reserve(cells.size());
  for (const CsvCell& cell : cells) texts.push_back(cell.*part);
  return csv_row(texts);
}

std::vector<CsvCell> cells_of(const Result& result) {
  const sim::Scenario& scenario = *result.job.scenario;
  const sim::Judgement& judgement = result.outcome.judgement;
  const auto count = [&](core::Kind kind) { return std::to_string(result.outcome.count(kind)); };
  const auto quantile = [](const Distribution& times, std::uint64_t per_mille) {
    return times.count() == 0 ? "" : milliseconds_text(times.quantile(per_mille));
  };
  return {{"scenario", scenario.name},
          {"file", scenario.file},
          {"variant", sim::variant_of(scenario)},
          {"seed", std::to_string(result.job.seed)},
          {"verdict", judgement.passed ? "pass" : "fail"},
          {"failed_by", judgement.passed ? "" : first_finding(result).name},
          {"messages", count(core::Kind::send)},
          {"submitted", count(sim::node_traits(scenario).request)},
          {"acknowledged", count(sim::node_traits(scenario).answer)},
          {"ack_p50_ms", quantile(result.times->ack, 500)},
          {"ack_p99_ms", quantile(result.times->ack, 990)},
          {"ack_max_ms", quantile(result.times->ack, 1000)},
          {"failovers", std::to_string(result.times->failover.count())},
          {"failover_max_ms", quantile(result.times->failover, 1000)},
          {"false_suspicions", std::to_string(judgement.detector.false_suspicions)},
          {"digest", result.outcome.digest.hex()},
          {"format", kCsvVersion}};
}

}  // namespace

ResultsCsv::ResultsCsv(const std::vector<sim::Scenario>& scenarios) {
  for (const sim::Scenario& scenario : scenarios)
    for (const std::string& assignment : scenario.overrides)
      if (const std::string path = assignment.substr(0, assignment.find('=')); std::ranges::count(paths_, path) == 0)
        paths_.push_back(path);
}

std::string ResultsCsv::lines(const Result& result) {
  std::vector<CsvCell> cells = cells_of(result);
  for (const std::string& path : paths_) {
    cells.push_back({"set:" + path, ""});
    for (const std::string& assignment : result.job.scenario->overrides)
      if (assignment.starts_with(path + "=")) cells.back().value = assignment.substr(path.size() + 1);
  }
  return (std::exchange(begun_, true) ? "" : csv_line(cells, &CsvCell::column)) + csv_line(cells, &CsvCell::value);
}

}  // namespace tools
