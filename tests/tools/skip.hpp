// Catch2 2 cannot skip a case. tests/runner/summary lists these lines instead, and fails on them in CI.
#pragma once

#include <catch2/catch.hpp>
#include <iostream>
#include <string>

namespace tests {

inline void skip(const std::string& reason) {
  std::cout << "\nskipped: " << Catch::getResultCapture().getCurrentTestName() << ": " << reason << '\n';
}

}  // namespace tests
