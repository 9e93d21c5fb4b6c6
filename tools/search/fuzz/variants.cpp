#include "tools/search/fuzz/variants.hpp"

#include <numeric>
#include <utility>

#include "core/base/rng.hpp"

namespace tools {

Variants::Variants(std::vector<sim::ProgramSearch> searches) : searches_{std::move(searches)} {
  for (std::size_t i = 0; i < searches_.size(); ++i) by_overrides_.emplace(searches_[i].given.overrides, i);
}

// Each round has an order of its own, or a variant might always meet the same style.
const sim::ProgramSearch& Variants::for_seed(std::uint64_t seed) const {
  constexpr std::uint64_t kVariants = 28;  // the stream's key
  const std::size_t count = searches_.size();
  const std::size_t turn = (seed - 1) % count;
  core::Rng rng = core::Rng::stream((seed - 1) / count, core::Purpose::fault, {kVariants});
  std::vector<std::size_t> order(count);
  std::iota(order.begin(), order.end(), std::size_t{0});
  for (std::size_t i = 0; i <= turn; ++i) std::swap(order[i], order[i + rng.below(count - i)]);
  return searches_[order[turn]];
}

const sim::ProgramSearch& Variants::source_of(const sim::Scenario& drawn) const {
  return searches_[by_overrides_.at(drawn.overrides)];
}

// The first variant has the first value of each path, and the last one the last.
std::vector<std::string> Variants::values_of(const sim::Scenario& drawn) const {
  const std::vector<std::string>& first = searches_.front().given.overrides;
  const std::vector<std::string>& last = searches_.back().given.overrides;
  std::vector<std::string> values;
  for (std::size_t path = 0; path < first.size(); ++path)
    if (first[path] != last[path]) values.push_back(drawn.overrides.at(path));
  return values;
}

}  // namespace tools
