// The checkers that need only the facts and some records of the group's nodes.
#pragma once

#include <array>
#include <memory>
#include <utility>
#include <vector>

#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/verdict/findings.hpp"

namespace sim {

class Checker {
 public:
  explicit Checker(std::vector<core::Kind> kinds) : kinds_{std::move(kinds)} {}
  virtual ~Checker() = default;

  // Gets each record of these kinds, when the facts know it. Those of messages are not among them.
  [[nodiscard]] const std::vector<core::Kind>& kinds() const { return kinds_; }
  virtual void on(const core::Record& record) = 0;

 private:
  std::vector<core::Kind> kinds_;
};

// REQUIRES: both outlive the checker.
using MakeChecker = std::unique_ptr<Checker>(const GroupFacts& run, Findings& findings);
MakeChecker check_epochs, check_honesty, check_key_value;

inline constexpr std::array kCheckers{check_epochs, check_honesty, check_key_value};

}  // namespace sim
