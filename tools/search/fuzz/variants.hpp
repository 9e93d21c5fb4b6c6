// The searches of a campaign that has a scenario: one for each variant of its `matrix`.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/search/styles/search.hpp"

namespace tools {

class Variants {
 public:
  // REQUIRES: there is one, and their scenarios differ in their `overrides`.
  explicit Variants(std::vector<sim::ProgramSearch> searches);

  [[nodiscard]] const std::vector<sim::ProgramSearch>& all() const { return searches_; }
  // From seed 1 on, all have their turn before any has the next.
  [[nodiscard]] const sim::ProgramSearch& for_seed(std::uint64_t seed) const;

  // REQUIRES for both: the scenario was drawn from one of them.
  [[nodiscard]] const sim::ProgramSearch& source_of(const sim::Scenario& drawn) const;
  // Those in which the variants differ, as "PATH=VALUE".
  [[nodiscard]] std::vector<std::string> values_of(const sim::Scenario& drawn) const;

 private:
  std::vector<sim::ProgramSearch> searches_;
  std::map<std::vector<std::string>, std::size_t> by_overrides_;
};

}  // namespace tools
