#include "tools/runs/statistics/compare/samples.hpp"

#include <algorithm>

#include "sim/base/text/words.hpp"
#include "sim/scenario/suggest.hpp"
#include "sim/scenario/units.hpp"
#include "tools/runs/statistics/compare/csv_reader.hpp"
#include "tools/runs/statistics/results_csv.hpp"

namespace tools {
namespace {

bool has_failed(const CsvReader& csv) {
  const std::string verdict = sim::lower(csv.text("verdict"));
  if (verdict == "pass" || verdict == "passed") return false;
  if (verdict == "fail" || verdict == "failed") return true;
  csv.wrong("verdict: expected pass or fail, not " + sim::quoted(csv.text("verdict")));
}

std::vector<std::string> figures_in(const CsvReader& csv) {
  std::vector<std::string> names;
  for (const FigureKind& kind : figure_kinds())
    if (csv.has(std::string{kind.name}) || std::ranges::count(kMetrics, kind.name) > 0) names.emplace_back(kind.name);
  for (const std::string& column : csv.columns())
    if (sim::lower(column).starts_with(kMessagesOfType))
      names.push_back(std::string{kMessagesOfType} + column.substr(kMessagesOfType.size()));
  return names;
}

void add_run_to(Samples& samples, CsvReader& csv) {
  const std::string format = csv.text("format");
  const bool has_last = !csv.text(csv.columns().back()).empty();
  if ((!format.empty() || has_last) && csv.text("verdict").find_first_not_of("0123456789") == std::string::npos)
    csv.wrong("has no verdict, so it is no run; if this is a row of totals, delete it");
  if (format.empty()) csv.wrong("has no format; was this row cut off?");
  if (!has_last && csv.columns().back().starts_with(kMessagesOfType))
    csv.wrong("has no last column; was this row cut off?");
  if (!sim::is_digit(format.front()) || std::to_string(csv.whole("format")) != kCsvVersion)
    csv.wrong("format " + sim::quoted(format) + "; this program reads " + kCsvVersion);
  const std::uint64_t seed = csv.whole("seed");
  if (!samples.failed.emplace(seed, has_failed(csv) ? 1 : 0).second)
    csv.wrong("seed " + std::to_string(seed) + " of " + samples.label() + " is here twice; keep one");
  for (const std::string& column : figures_in(csv)) {
    if (csv.text(column).empty()) continue;
    const bool is_whole = figure_kind(column).is_whole();
    samples.figures[column][seed] = is_whole ? static_cast<double>(csv.whole(column)) : csv.decimal(column);
  }
}

}  // namespace

std::vector<Samples> read_samples(const std::string& path) {
  CsvReader csv{path, "format"};
  std::vector<Samples> all;
  std::map<std::pair<std::string, std::string>, std::size_t> places;
  while (csv.next()) {
    const auto [place, fresh] = places.try_emplace({csv.text("file"), csv.text("variant")}, all.size());
    if (fresh) all.push_back({csv.text("scenario"), csv.text("file"), csv.text("variant")});
    add_run_to(all[place->second], csv);
  }
  if (all.empty()) csv.wrong("has no runs");
  return all;
}

}  // namespace tools
