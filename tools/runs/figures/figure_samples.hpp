// The figures of one scenario over its seeds.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "tools/runs/figures/figure_table.hpp"

namespace tools {

// Of the runs that have measured a figure; the percentiles are by the nearest rank.
struct Spread {
  std::uint64_t runs = 0;
  double mean = 0, min = 0, p10 = 0, p50 = 0, p90 = 0, max = 0;
};

class FigureSamples {
 public:
  void add(const Result& result) { add_run(figure_values(result)); }
  void add_run(const FigureValues& values);

  [[nodiscard]] std::uint64_t runs() const { return runs_; }
  // No value: no run has measured it.
  [[nodiscard]] std::optional<Spread> spread(const std::string& name) const;

  friend std::vector<std::string> names_in(std::span<const FigureSamples* const> all);

 private:
  std::uint64_t runs_ = 0;
  std::map<std::string, std::map<double, std::uint64_t>> values_;  // how many runs had each, by name
};

// Of the figures that any of them has, in the order in which they are shown.
std::vector<std::string> names_in(std::span<const FigureSamples* const> all);

}  // namespace tools
