// Decides whether the history of one register is linearizable: whether each operation can have taken effect in one
// instant between its begin and its end (Herlihy, Wing: "Linearizability", TOPLAS 1990).
//
// The algorithm is the search of Wing and Gong with the memory of Lowe, in the form that goes through the history once
// ("just-in-time linearization"; Lowe: "Testing for linearizability", 2017). After each end of an operation
// it knows all ways in which the operations so far can have taken effect, as far as they differ for what comes later.
// It drops those that another one makes needless, and lets a write take effect only when it ends or its value is
// needed. Registers are judged one by one (Horn, Kroening: "Faster linearizability checking via P-compositionality",
// 2015).
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/time.hpp"

namespace tools {

struct RegisterOperation {
  enum class Type : std::uint8_t { read, write, compare_and_set, refusal };  // refusal: the value is not `from`

  Type type = Type::read;
  std::uint32_t from = 0;    // what a read returned or a compare-and-set expected
  std::uint32_t to = 0;      // what a write or a compare-and-set left
  core::Instant begin, end;  // end: Instant::never() if it takes effect at any later time or never

  [[nodiscard]] bool writes() const { return type == Type::write || type == Type::compare_and_set; }
};

struct Linearization {
  enum class Verdict : std::uint8_t { linearizable, contradiction, not_decided };

  Verdict verdict = Verdict::linearizable;
  // Of a contradiction: the operation that fits no order of those that began before its end, and the values that the
  // register can have had, ascending.
  std::size_t operation = 0;
  std::vector<std::uint32_t> possible{};
};

// The register begins with 0. An operation that ends in the instant in which another one begins counts as concurrent.
Linearization linearize(const std::vector<RegisterOperation>& operations);

}  // namespace tools
