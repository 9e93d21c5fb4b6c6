#include "tools/runs/statistics/statistics_page.hpp"

#include <cstdlib>
#include <utility>

#include "sim/scenario/decode.hpp"
#include "sim/scenario/units.hpp"
#include "tools/runs/figures/leading_figures.hpp"
#include "tools/runs/page/pages.hpp"
#include "tools/runs/page/report_file.hpp"

namespace tools {
namespace {

constexpr const char* kFailedPercent = "failed_percent";

double in_ms(core::Duration time) {
  return static_cast<double>(time.ns) / 1e6;
}

// A value of a matrix as a number and its unit, if it is one.
std::optional<std::pair<double, std::string>> quantity_in(const std::string& text) {
  constexpr double kPpmPerPercent = 1e4, kMsPerSecond = 1e3;
  if (!text.empty() && text.find_first_not_of("+-.0123456789eE") == std::string::npos) {
    char* end = nullptr;
    const double number = std::strtod(text.c_str(), &end);
    if (*end == '\0') return {{number, ""}};
  }
  if (const auto time = sim::parse_step(text).value) return {{in_ms(*time), "ms"}};
  if (const auto ppm = sim::parse_share(text).value) return {{*ppm / kPpmPerPercent, "%"}};
  if (const auto ppm = sim::parse_drift(text).value) return {{*ppm / kPpmPerPercent, "%"}};
  if (const auto interval = sim::parse_interval(text).value) return {{kMsPerSecond / in_ms(*interval), "1/s"}};
  if (const auto bits = sim::parse_bandwidth(text).value) return {{static_cast<double>(*bits), "bit/s"}};
  return std::nullopt;
}

Json setting_json(const std::string& assignment) {
  const std::size_t equals = assignment.find('=');
  const std::string text = assignment.substr(equals + 1);
  Json json{{"key", assignment.substr(0, equals)}, {"text", text}};
  if (const auto quantity = quantity_in(text)) {
    json["number"] = quantity->first;
    json["unit"] = quantity->second;
  }
  return json;
}

Json spread_json(const Spread& spread) {
  return {{"runs", spread.runs}, {"mean", spread.mean}, {"min", spread.min}, {"p10", spread.p10},
          {"p50", spread.p50},   {"p90", spread.p90},   {"max", spread.max}};
}

Json times_json(const TimesOverSeeds& times) {
  constexpr std::uint64_t kStep = 5;  // per mille
  Json quantiles = Json::array();
  for (std::uint64_t per_mille = 0; per_mille <= 1000; per_mille += kStep)
    quantiles.push_back(in_ms(times.all.quantile(per_mille)));
  return {{"samples", times.all.count()}, {"quantiles_ms", quantiles}, {"longest_seed", times.longest_seed}};
}

Json variant_json(const ScenarioResults& results, const std::vector<std::string>& names) {
  const SeedResults& seeds = results.seeds;
  Json json{{"label", sim::variant_of(*results.scenario)},
            {"set", Json::array()},
            {"runs", seeds.runs},
            {"passed", seeds.passed},
            {"failure", nullptr},
            {"times", Json::object()}};
  for (const std::string& assignment : results.scenario->overrides) json["set"].push_back(setting_json(assignment));
  if (seeds.first_failed)
    json["failure"] = {{"rule", seeds.first_failed->violated}, {"text", text_of(*seeds.first_failed, "")}};
  const double failed = 100 * static_cast<double>(seeds.runs - seeds.passed) / static_cast<double>(seeds.runs);
  json["figures"][kFailedPercent] = spread_json({seeds.runs, failed, failed, failed, failed, failed, failed});
  for (const std::string& name : names)
    if (const std::optional<Spread> spread = results.figures.spread(name)) json["figures"][name] = spread_json(*spread);
  if (results.failover.all.count() > 0) json["times"]["failover"] = times_json(results.failover);
  if (results.ack.all.count() > 0) json["times"]["ack"] = times_json(results.ack);
  return json;
}

Json kind_json(const FigureKind& kind) {
  Json json{{"name", kind.name}, {"title", kind.title()}, {"unit", kind.unit}, {"meaning", kind.meaning}};
  if (!kind.is_by_type()) return json;
  json["title"] = kind.part;
  json["group"] = kind.subject;
  return json;
}

Json file_json(std::span<const ScenarioResults> variants, const StudySetup& setup) {
  const sim::Scenario& first = *variants.front().scenario;
  std::vector<const FigureSamples*> samples;
  for (const ScenarioResults& variant : variants) samples.push_back(&variant.figures);
  const std::vector<std::string> names = names_in(samples);
  Json json{{"file", first.file}, {"name", first.name}, {"description", first.description}};
  for (const auto& [name, lines] : setup.topics) json["setup"].push_back({{"topic", name}, {"lines", lines}});
  json["figures"].push_back(
      kind_json({kFailedPercent, "failed runs", "", "%", "Runs that violate an invariant or miss an expectation."}));
  for (const std::string& name : names) json["figures"].push_back(kind_json(figure_kind(name)));
  json["leading"] = leading_figures(samples);
  json["note"] = note_on_probes(samples);
  for (const ScenarioResults& variant : variants) json["variants"].push_back(variant_json(variant, names));
  return json;
}

}  // namespace

void TimesOverSeeds::add(const Distribution& of_run, std::uint64_t seed) {
  if (all.count() == 0 || of_run.quantile(1000) > longest) longest = of_run.quantile(1000), longest_seed = seed;
  all.add(of_run);
}

std::string statistics_page(std::span<const ScenarioResults> results, std::span<const StudySetup> setups) {
  Json study{{"format", "bellwether-study"}, {"version", 1}, {"files", Json::array()}};
  for (const StudySetup& setup : setups) {
    study["files"].push_back(file_json(results.first(setup.variants), setup));
    results = results.subspan(setup.variants);
  }
  std::string page{study_page()};
  return page.replace(page.find(kPageData), kPageData.size(), json_script("study", study));
}

}  // namespace tools
