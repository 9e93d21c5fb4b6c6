// The results of the checkers: how often each invariant was checked, and where it was violated.
#pragma once

#include <array>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/judge/verdict/verdict.hpp"
#include "sim/scenario/invariants.hpp"

namespace sim {

// Keeps the first `kKept` violations of each invariant in words, and counts the others.
class Findings {
 public:
  static constexpr std::uint64_t kKept = 20;

  // Ignores violations of invariants that the scenario neither asks for nor mentions. In a test of programs, only the
  // invariants about the order of events are judged here; other violations arrive through on_reported().
  explicit Findings(const Scenario& scenario);

  // `expect` asks for the invariant or mentions it.
  [[nodiscard]] bool judges(Invariant invariant) const { return judged_[static_cast<std::size_t>(invariant)]; }
  // The invariant applied to something in the run. An invariant that never does is reported as `not exercised`.
  void exercised(Invariant invariant) { ++exercised_[static_cast<std::size_t>(invariant)]; }
  void skipped(Invariant invariant, Exemption why, std::uint64_t cases = 1) {
    skipped_[static_cast<std::size_t>(invariant)].add(why, cases);
  }

  // `describe()` returns the detail. It is called only if the detail will be kept. `line`: of the call, which tells the
  // conditions of an invariant apart.
  void violated(Invariant invariant, core::Instant at, auto&& describe, int line = __builtin_LINE()) {
    if (!judged_[static_cast<std::size_t>(invariant)]) return;
    if (count(name_of(invariant)) < kKept) {
      fresh_.push_back({std::string{name_of(invariant)}, at, describe(), "line " + std::to_string(line)});
    }
    add_to_count(name_of(invariant));
  }
  // Of a rule of tests.
  void add(Violation violation) {
    add_to_count(violation.invariant);
    fresh_.push_back(std::move(violation));
  }
  // A node has found this violation itself, so it is in the trace already.
  void on_reported(std::string_view invariant, core::Instant at, std::string_view detail, std::string_view condition);

  // Moves the violations found since the last call to the end of `fresh`. Returns their number.
  std::size_t take_new(std::vector<Violation>& fresh);
  [[nodiscard]] bool any_new() const { return !fresh_.empty(); }

  [[nodiscard]] std::uint64_t times_exercised(std::string_view invariant) const;  // 0 if the name has no checker
  [[nodiscard]] std::uint64_t count(std::string_view invariant) const;            // number of violations
  [[nodiscard]] std::uint64_t total() const { return total_; }
  [[nodiscard]] const std::vector<Violation>& kept() const { return kept_; }
  // Of the invariants that apply, and of all other rules that were violated.
  [[nodiscard]] std::vector<RuleAccount> accounts(const Scenario& scenario) const;
  // Each violation is expected or tolerated.
  [[nodiscard]] bool only_allowed(const Expect& expect) const;

 private:
  void add_to_count(std::string_view invariant);

  std::array<bool, kInvariants> judged_{};
  std::array<std::uint64_t, kInvariants> exercised_{};
  std::array<Skipped, kInvariants> skipped_{};
  std::map<std::string, std::uint64_t, std::less<>> counts_;  // violations by invariant
  std::uint64_t total_ = 0;
  std::vector<Violation> fresh_, kept_;
};

}  // namespace sim
