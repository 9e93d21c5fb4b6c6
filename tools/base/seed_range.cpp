#include "tools/base/seed_range.hpp"

#include "sim/scenario/suggest.hpp"
#include "tools/base/flag_values.hpp"

namespace tools {
namespace {

constexpr std::uint64_t kMaxSeeds = 10'000'000;

}  // namespace

sim::Parsed<SeedRange> parse_seeds(std::string_view text) {
  using Range = sim::Parsed<SeedRange>;
  const std::size_t dots = text.find("..");
  if (dots == std::string_view::npos) return Range::wrong(sim::quoted(text) + " is not a range; write it as in 1..200");
  const auto first = sim::parse_count(text.substr(0, dots)), last = sim::parse_count(text.substr(dots + 2));
  if (!first.value || !last.value) return Range::wrong(first.value ? last.problem : first.problem);
  const SeedRange range{*first.value, *last.value};
  if (range.first > range.last) return Range::wrong(sim::quoted(text) + " is empty; the smaller seed comes first");
  if (range.last - range.first >= kMaxSeeds)
    return Range::wrong(sim::quoted(text) + " is more than " + std::to_string(kMaxSeeds) + " seeds; split the range");
  return range;
}

SeedRange seed_range(const std::string& flag, const std::string& text) {
  const auto parsed = parse_seeds(text);
  if (!parsed.value) wrong_usage(flag + ": " + parsed.problem);
  return *parsed.value;
}

}  // namespace tools
