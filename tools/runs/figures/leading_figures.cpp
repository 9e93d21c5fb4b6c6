#include "tools/runs/figures/leading_figures.hpp"

#include <algorithm>
#include <array>
#include <cmath>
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

bool is_in_most_runs(const std::string& name, Variants variants) {
  std::uint64_t runs = 0, measured = 0;
  for (const FigureSamples* samples : variants) {
    runs += samples->runs();
    measured += samples->spread(name).value_or(Spread{}).runs;
  }
  return measured * 2 > runs;
}

// Those that vary enough, from the most to the least.
std::vector<std::string> ranked_figures(Variants variants) {
  constexpr double kLeastShare = 0.25;  // of the greatest variation
  std::vector<std::pair<double, std::string>> ranked;
  for (const std::string& name : names_in(variants))
    if (!is_minor(name, variants) && is_in_most_runs(name, variants))
      ranked.emplace_back(variation_of(name, variants), name);
  std::ranges::sort(ranked, [](const auto& a, const auto& b) {
    return a.first != b.first ? a.first > b.first : is_shown_before(a.second, b.second);
  });
  std::vector<std::string> names;
  for (const auto& [variation, name] : ranked)
    if (variation > ranked.front().first * kLeastShare) names.push_back(name);
  return names;
}

// Where clients are seldom served, there is only the longest wait. Empty: there are no clients.
std::string wait_of_clients(Variants variants) {
  for (const char* name : {"ack_p99_ms", "wait_max_ms"})
    if (is_in_most_runs(name, variants)) return name;
  return "";
}

// Their plots would look the same.
bool are_alike(const std::string& a, const std::string& b, Variants variants) {
  constexpr double kTolerance = 0.05;  // of the greatest mean
  double greatest = 0, widest_gap = 0;
  for (const FigureSamples* samples : variants) {
    const double of_a = mean_of(a, *samples), of_b = mean_of(b, *samples);
    greatest = std::max({greatest, of_a, of_b});
    widest_gap = std::max(widest_gap, std::abs(of_a - of_b));
  }
  return figure_kind(a).unit == figure_kind(b).unit && widest_gap <= greatest * kTolerance;
}

// Of two figures that are alike, this one stays.
bool is_preferred(const std::string& a, const std::string& b) {
  constexpr std::array<std::string_view, 3> kFirst{"failover_max_ms", "ack_p99_ms", "wait_max_ms"};
  const auto rank = [&](const std::string& name) { return std::ranges::find(kFirst, name) - kFirst.begin(); };
  return rank(a) != rank(b) ? rank(a) < rank(b) : is_shown_before(a, b);
}

}  // namespace

std::vector<std::string> leading_figures(Variants variants) {
  constexpr std::size_t kMost = 6;
  const std::string wait = wait_of_clients(variants);
  std::vector<std::string> ranked = ranked_figures(variants);
  if (!wait.empty()) ranked.insert(ranked.begin(), wait);
  const auto has_lost = [](const FigureSamples* samples) { return mean_of("lost", *samples) > 0; };
  if (std::ranges::any_of(variants, has_lost)) ranked.insert(ranked.begin(), "lost");
  std::vector<std::string> candidates, names;
  std::set<std::string_view> subjects;
  for (const std::string& name : ranked)
    if (subjects.insert(figure_kind(name).subject).second) candidates.push_back(name);
  for (const std::string& name : candidates) {
    const auto is_repeated = [&](const std::string& other) {
      return is_preferred(other, name) && are_alike(other, name, variants);
    };
    if (names.size() < kMost && (name == wait || name == "lost" || std::ranges::none_of(candidates, is_repeated)))
      names.push_back(name);
  }
  std::ranges::sort(names, is_shown_before);
  return names;
}

bool is_folded(std::string_view name, std::span<const std::string> leading) {
  return !leading.empty() && std::ranges::count(leading, name) == 0;
}

std::string note_on_folded(std::size_t count) {
  return "(these vary most; --details has " + std::to_string(count) + " more)";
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
