// A rubric: the scenarios that programs are graded by, and their points. Its file is a list,
//   - {scenario: broadcast.yaml, seeds: 1..10, points: 6}
// or, where more must be said, keys with the list among them:
//   version: 1
//   program: python3 node.py     # what runs in the folder of each author
//   build: make                  # what runs there once before
//   scenarios: [...]
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"
#include "tools/base/seed_range.hpp"

namespace tools {

// Exact to a hundredth, so that the points of a table add up.
struct Points {
  std::uint64_t hundredths = 0;

  Points& operator+=(Points other) { return hundredths += other.hundredths, *this; }
  friend bool operator==(const Points&, const Points&) = default;
};

std::string show(Points points);     // "6", "6.5", "6.66"
std::string counted(Points points);  // "1 point", "2.5 points"

struct RubricItem {
  sim::Scenario scenario;
  SeedRange seeds;
  Points points;
  std::vector<std::string> texts{};  // of the scenario's file, and then of those that it includes

  // In proportion to the runs that passed, rounded down: only a program that always passes gets all points.
  [[nodiscard]] Points points_for(std::uint64_t passed) const { return {points.hundredths * passed / seeds.size()}; }
};

struct Rubric {
  std::string file;
  std::string program;  // a command line; "": none
  std::vector<RubricItem> items;
  std::string build{};  // a command of the shell; "": none
  core::Duration build_timeout = core::Duration::s(120);

  [[nodiscard]] Points points() const;
};

// Paths count from the folder of the file. Throws BadInput with what is wrong, and where.
Rubric load_rubric(const std::string& file);

}  // namespace tools
