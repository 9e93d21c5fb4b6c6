#include "tools/runs/statistics/results_csv.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/scenario/decode.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/runs/report/findings.hpp"
#include "tools/runs/statistics/csv_cells.hpp"

namespace tools {
namespace {

// These have their places before `digest`. The other figures follow the columns `set:PATH`.
constexpr std::array<std::string_view, 9> kFirstFigures{"messages",   "submitted",       "acknowledged",
                                                        "ack_p50_ms", "ack_p99_ms",      "ack_max_ms",
                                                        "failovers",  "failover_max_ms", "false_suspicions"};

struct CsvCell {
  std::string column, value;
};

// Without the end of the line.
std::string csv_start(const std::vector<CsvCell>& cells, std::string CsvCell::*part) {
  std::vector<std::string> texts;
  texts.reserve(cells.size());
  for (const CsvCell& cell : cells) texts.push_back(cell.*part);
  std::string line = csv_row(texts);
  line.pop_back();
  return line;
}

std::string line_of(const std::string& start, const std::vector<std::string>& rest) {
  return start + (rest.empty() ? "\n" : "," + csv_row(rest));
}

CsvCell figure_cell(std::string_view name, const FigureValues& values, const std::string& otherwise) {
  const auto found = values.find(name);
  return {std::string{name}, found == values.end() ? otherwise : exact_text(found->second)};
}

CsvCell setting_cell(const std::string& path, const sim::Scenario& scenario) {
  CsvCell cell{"set:" + path, ""};
  for (const std::string& assignment : scenario.overrides)
    if (assignment.starts_with(path + "=")) cell.value = assignment.substr(path.size() + 1);
  return cell;
}

std::vector<CsvCell> cells_of(const Result& result, const FigureValues& values, const std::vector<std::string>& paths) {
  const sim::Scenario& scenario = *result.job.scenario;
  const bool passed = result.outcome.judgement.passed;
  std::vector<CsvCell> cells{{"scenario", scenario.name},
                             {"file", scenario.file},
                             {"variant", sim::variant_of(scenario)},
                             {"seed", std::to_string(result.job.seed)},
                             {"verdict", passed ? "pass" : "fail"},
                             {"failed_by", passed ? "" : first_finding(result).name}};
  for (const std::string_view name : kFirstFigures)  // these counts are never empty
    cells.push_back(figure_cell(name, values, figure_kind(name).unit.empty() ? "0" : ""));
  cells.push_back({"digest", result.outcome.digest.hex()});
  cells.push_back({"format", kCsvVersion});
  for (const std::string& path : paths) cells.push_back(setting_cell(path, scenario));
  for (const FigureKind& kind : figure_kinds())
    if (std::ranges::count(kFirstFigures, kind.name) == 0) cells.push_back(figure_cell(kind.name, values, ""));
  return cells;
}

}  // namespace

ResultsCsv::ResultsCsv(const std::vector<sim::Scenario>& scenarios) {
  const auto is_built_in = [](const sim::Scenario& scenario) { return node_traits(scenario).have_roles; };
  has_programs_ = !std::ranges::all_of(scenarios, is_built_in);
  for (const sim::Scenario& scenario : scenarios)
    for (const std::string& assignment : scenario.overrides)
      if (const std::string path = assignment.substr(0, assignment.find('=')); std::ranges::count(paths_, path) == 0)
        paths_.push_back(path);
  if (std::ranges::none_of(scenarios, is_built_in)) return;
  for (std::size_t index = 0; index < core::kMessageTypes; ++index)
    if (const auto type = static_cast<core::MessageType>(index); type != core::MessageType::program)
      types_.push_back(std::string{kMessagesOfType}.append(name_of(type)));
}

std::string ResultsCsv::add(const Result& result) {
  FigureValues values = figure_values(result);
  const std::vector<CsvCell> cells = cells_of(result, values, paths_);
  if (!std::exchange(begun_, true)) head_ = csv_start(cells, &CsvCell::column);
  std::erase_if(values, [](const auto& figure) { return !figure.first.starts_with(kMessagesOfType); });
  for (const auto& [name, count] : values)
    if (std::ranges::count(types_, name) == 0) types_.push_back(name);
  waiting_.push_back({csv_start(cells, &CsvCell::value), std::move(values)});
  return has_programs_ ? "" : end();
}

std::string ResultsCsv::end() {
  if (!head_.empty()) std::ranges::sort(types_, is_shown_before);
  std::string lines = head_.empty() ? "" : line_of(std::exchange(head_, ""), types_);
  for (const Row& row : std::exchange(waiting_, {})) {
    std::vector<std::string> counts;
    counts.reserve(types_.size());
    for (const std::string& name : types_) counts.push_back(figure_cell(name, row.types, "0").value);
    lines += line_of(row.start, counts);
  }
  return lines;
}

}  // namespace tools
