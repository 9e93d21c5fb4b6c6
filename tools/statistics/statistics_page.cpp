#include "tools/statistics/statistics_page.hpp"

#include <utility>
#include "sim/check/names.hpp"
#include "sim/scenario/decode.hpp"
#include "tools/base/style.hpp"
#include "tools/page/static_page.hpp"
#include "tools/report/markup_text.hpp"
#include "tools/statistics/distribution_plot.hpp"

namespace tools {
namespace {

constexpr std::string_view kStatisticsStyle = R"(
h3 { margin: 20px 0 0; }
p { margin: 4px 0 8px; }
table { width: 100%; }
tbody th { font-weight: normal; }
@media (width >= 600px) { td, thead th { white-space: nowrap; } }
.plot { min-width: 560px; }
)";

struct Measure {
  const char *title, *meaning;
  TimesOverSeeds ScenarioResults::*times;
};

constexpr Measure kMeasures[] = {
    {"Fail-over", "From a fault that leaves a connected majority without a leader until it has one again.",
     &ScenarioResults::failover},
    {"Acknowledgement",
     "From the submission of an event, or the request to a program, to its answer. Events without one are left out.",
     &ScenarioResults::ack}};

std::string percentile_row(const ScenarioResults& results, const TimesOverSeeds& times, std::size_t index) {
  const std::string variant = sim::variant_of(*results.scenario);
  std::string row =
      element("th scope=row", curve_swatch(index) + markup_text(variant.empty() ? results.scenario->name : variant));
  row += element("td", std::to_string(times.all.count()));
  if (times.all.count() == 0) return element("tr", row + element("td colspan=5", ""));
  for (const unsigned per_mille : {500U, 900U, 990U, 1000U})
    row += element("td", milliseconds_text(times.all.quantile(per_mille)) + " ms");
  return element("tr", row + element("td", std::to_string(times.longest_seed))) + "\n";
}

std::string measure_section(std::span<const ScenarioResults> variants, const Measure& measure) {
  std::vector<const Distribution*> curves;
  std::string head, rows;
  std::uint64_t samples = 0;
  for (const ScenarioResults& variant : variants) {
    rows += percentile_row(variant, variant.*measure.times, curves.size());
    samples += curves.emplace_back(&(variant.*measure.times).all)->count();
  }
  if (samples == 0) return element("h3", measure.title) + element("p class=quiet", "None in these runs.");
  for (const char* name : {"variant", "samples", "p50", "p90", "p99", "longest", "its seed"})
    head += element("th scope=col", name);
  return element("h3", measure.title) + element("p class=quiet", measure.meaning) +
         element("div class=wide tabindex=0",
                 distribution_plot(curves, std::string{measure.title} + " times, as in the table")) +
         element("div class=wide tabindex=0",
                 element("table", element("thead", element("tr", head)) + element("tbody", rows)));
}

std::string failure_card(const ScenarioResults& results) {
  const SeedResults& seeds = results.seeds;
  if (!seeds.first_failed) return "";
  const std::string title = with_variant(results.scenario->name, *results.scenario) + ": " +
                            std::to_string(seeds.runs - seeds.passed) + " failed, the first by " +
                            seeds.first_failed->violated;
  return element("article",
                 element("b", markup_text(title)) + element("p", markup_text(text_of(*seeds.first_failed, ""))));
}

std::string file_section(std::span<const ScenarioResults> variants) {
  const sim::Scenario& first = *variants.front().scenario;
  std::uint64_t runs = 0, passed = 0;
  for (const ScenarioResults& variant : variants) runs += variant.seeds.runs, passed += variant.seeds.passed;
  std::string out = element("h2", markup_text(first.file)) + element("p", markup_text(first.description)) +
                    element(passed == runs ? "p class=all" : "p",
                            std::to_string(passed) + " of " + sim::counted(runs, "run") + " passed");
  for (const ScenarioResults& variant : variants) out += failure_card(variant);
  for (const Measure& measure : kMeasures) out += measure_section(variants, measure);
  return out;
}

}  // namespace

void TimesOverSeeds::add(const Distribution& of_run, std::uint64_t seed) {
  if (all.count() == 0 || of_run.quantile(1000) > longest) longest = of_run.quantile(1000), longest_seed = seed;
  all.add(of_run);
}

std::string statistics_page(std::span<const ScenarioResults> results) {
  std::string body = element("h1", "Statistics over seeds") +
                     element("p class=quiet", "A curve shows which share of all samples took at most that long.");
  for (std::size_t count = 0; !results.empty(); results = results.subspan(std::exchange(count, 0))) {
    while (count < results.size() && results[count].scenario->file == results[0].scenario->file) ++count;
    body += file_section(results.first(count));
  }
  return static_page("Statistics over seeds", body, kStatisticsStyle);
}

}  // namespace tools
