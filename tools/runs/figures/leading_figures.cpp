#include "tools/runs/figures/leading_figures.hpp"

#include <algorithm>
#include <set>

#include "tools/runs/figures/brief_overlap.hpp"

namespace tools {
namespace {

using Variants = std::span<const FigureSamples* const>;

// From 0 to 1: the range of the means, against their size and the noise between seeds. A single stray message among
// many runs is no variation, so one is added to the size.
double variation_of(const std::string& name, Variants variants) {
  std::vector<double> values;
  double noise = 0;
  for (const FigureSamples* samples : variants) {
    const Spread spread = samples->spread(name).value_or(Spread{});
    values.push_back(spread.mean);
    noise += (spread.p90 - spread.p10) / static_cast<double>(variants.size());
    if (variants.size() == 1) return (spread.p90 - spread.p10) / (spread.p90 + 1);
  }
  const auto [least, most] = std::ranges::minmax(values);
  return (most - least) / (most + noise + 1);
}

double mean_of(const std::string& name, const FigureSamples& samples) {
  return samples.spread(name).value_or(Spread{}).mean;
}

bool is_minor(const std::string& name, Variants variants) {
  const auto is_brief = [&](const FigureSamples* samples) {
    return core::Duration::ms(static_cast<std::int64_t>(mean_of(name, *samples))) <= kBriefOverlap;
  };
  return figure_kind(name).is_by_type() || (name == "two_leaders_max_ms" && std::ranges::all_of(variants, is_brief));
}

}  // namespace

std::vector<std::string> leading_figures(Variants variants) {
  constexpr std::size_t kMost = 6;
  constexpr double kLeastShare = 0.25;  // of the greatest variation
  std::vector<std::pair<double, std::string>> ranked;
  for (const std::string& name : names_in(variants))
    if (!is_minor(name, variants)) ranked.emplace_back(variation_of(name, variants), name);
  std::ranges::sort(ranked, [](const auto& a, const auto& b) {
    return a.first != b.first ? a.first > b.first : is_shown_before(a.second, b.second);
  });
  std::vector<std::string> names;
  std::set<std::string_view> subjects;
  for (const auto& [variation, name] : ranked) {
    if (names.size() == kMost || variation <= ranked.front().first * kLeastShare) break;
    if (subjects.insert(figure_kind(name).subject).second) names.push_back(name);
  }
  std::ranges::sort(names, is_shown_before);
  return names;
}

std::string note_on_probes(Variants variants) {
  const auto has_many_probes = [](const FigureSamples* samples) {
    const double probes = mean_of("messages:PROBE", *samples) + mean_of("messages:PROBE_ACK", *samples);
    return probes > mean_of("messages:HEARTBEAT", *samples);
  };
  const auto count = std::ranges::count_if(variants, has_many_probes);
  if (count == 0 || variants.size() < 2 || variation_of("false_suspicions", variants) == 0) return "";
  return "In " + std::to_string(count) + " of " + std::to_string(variants.size()) +
         " variants, probes outnumber heartbeats. Each probe ends a silence, so they hide false suspicions.";
}

}  // namespace tools
