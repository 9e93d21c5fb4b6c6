// Tests of programs, whether a file or flags describe them.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// REQUIRES: the scenario has a test.
inline void expect_what_test_implies(Scenario& scenario) {
  if (judges_order(*scenario.test)) scenario.expect.delivered_all = true;
}

// What a file with only these nodes and this test would mean.
inline Scenario test_scenario(std::vector<core::MemberInfo> members, TestLoad test) {
  Scenario scenario;
  scenario.group.members = std::move(members);
  scenario.test = std::move(test);
  scenario.expect.settle = scenario.group.timing.election_timeout * 3;
  expect_what_test_implies(scenario);
  return scenario;
}

}  // namespace sim
