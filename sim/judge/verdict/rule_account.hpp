// What one invariant, expectation or checker has judged in a run. Every report takes its marks from these.
#pragma once

#include <array>
#include <cstdint>
#include <numeric>
#include <string>

#include "sim/judge/verdict/exemptions.hpp"

namespace sim {

// How many cases a rule has left out, by Exemption.
struct Skipped {
  std::array<std::uint64_t, kExemptions> counts{};

  void add(Exemption why, std::uint64_t cases = 1) { counts[static_cast<std::size_t>(why)] += cases; }
};

// How the account of a pattern under `observe.sometimes` begins. It has judged the lines that match.
constexpr std::string_view kSometimes = "sometimes ";

struct RuleAccount {
  enum class Status : std::uint8_t { held, failed, untested, barely_tested };

  std::string name;          // of an expectation: "expect NAME"
  std::uint64_t judged = 0;  // cases, such as deliveries or requests
  bool failed = false;
  Skipped skipped{};
  bool barely = false;  // by its share of the time
  // Of an invariant that was not tested, or barely: the cause in this run, and what to change. "": it is not known.
  std::string why{};
  bool applies = true;        // false: the file leaves it nothing to judge, whatever happens in the run
  bool is_about_end = false;  // its last cases decide it, however many were skipped before

  [[nodiscard]] Status status() const {
    if (failed) return Status::failed;
    if (judged == 0) return Status::untested;
    if (is_about_end) return Status::held;
    const std::uint64_t cases = std::accumulate(skipped.counts.begin(), skipped.counts.end(), judged);
    return barely || judged * kBarelyOneIn < cases ? Status::barely_tested : Status::held;
  }
  [[nodiscard]] bool is_expectation() const { return name.starts_with("expect "); }
};

constexpr std::string_view name_of(RuleAccount::Status status) {
  constexpr std::array<std::string_view, 4> kNames{"held", "failed", "not tested", "barely tested"};
  return kNames[static_cast<std::size_t>(status)];
}

}  // namespace sim
