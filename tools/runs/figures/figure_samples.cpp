#include "tools/runs/figures/figure_samples.hpp"

#include <algorithm>
#include <set>

namespace tools {
namespace {

using ValueCounts = std::map<double, std::uint64_t>;

std::uint64_t runs_in(const ValueCounts& counts) {
  std::uint64_t runs = 0;
  for (const auto& [value, count] : counts) runs += count;
  return runs;
}

// REQUIRES: there are runs.
Spread spread_of(const ValueCounts& counts) {
  const std::uint64_t runs = runs_in(counts);
  const auto percentile = [&](std::uint64_t percent) {
    std::uint64_t seen = 0;
    for (const auto& [value, count] : counts) {
      seen += count;
      if (seen * 100 >= runs * percent) return value;
    }
    return counts.rbegin()->first;
  };
  double sum = 0;
  for (const auto& [value, count] : counts) sum += value * static_cast<double>(count);
  const double mean = counts.size() == 1 ? percentile(0) : sum / static_cast<double>(runs);
  return {runs, mean, percentile(0), percentile(10), percentile(50), percentile(90), percentile(100)};
}

}  // namespace

void FigureSamples::add_run(const FigureValues& values) {
  ++runs_;
  for (const auto& [name, value] : values) ++values_[name][value];
}

// A run without a count for a type has sent no such message.
std::optional<Spread> FigureSamples::spread(const std::string& name) const {
  const auto found = values_.find(name);
  ValueCounts counts = found == values_.end() ? ValueCounts{} : found->second;
  const std::uint64_t others = runs_ - runs_in(counts);
  if (name.starts_with(kMessagesOfType) && others > 0) counts[0] = others;
  return counts.empty() ? std::nullopt : std::optional{spread_of(counts)};
}

std::vector<std::string> names_in(std::span<const FigureSamples* const> all) {
  std::set<std::string> found;
  for (const FigureSamples* samples : all)
    for (const auto& [name, counts] : samples->values_) found.insert(name);
  std::vector<std::string> names{found.begin(), found.end()};
  std::ranges::sort(names, is_shown_before);
  return names;
}

}  // namespace tools
