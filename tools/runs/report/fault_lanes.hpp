// The faults of a run as bars along a time axis, in several rows where they overlap.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/report/strip.hpp"

namespace tools {

// Divides the time of a run into equal slices, one for each column.
struct TimeScale {
  core::Instant end;  // later than 0
  std::size_t columns = 0;

  [[nodiscard]] core::Duration slice() const;  // rounded up
  // The column of an instant; the last one for the end and later.
  [[nodiscard]] std::size_t column(core::Instant at) const;
  // The last column of a span that ends before `to`. REQUIRES: from <= to.
  [[nodiscard]] std::size_t last_column(core::Instant from, core::Instant to) const;
};

// A text at a column of a row.
struct PlacedText {
  std::size_t column = 0;
  std::string text;
};

class FaultLanes {
 public:
  // REQUIRES: the scenario outlives it.
  explicit FaultLanes(const sim::Scenario& scenario) : scenario_(scenario) {}

  void on(const core::Record& record);  // REQUIRES: a fault, heal or fate

  struct Drawing {
    std::vector<Strip> lanes;
    std::size_t left_out = 0;  // faults that found no room
  };
  [[nodiscard]] Drawing draw(const TimeScale& scale, const Style& style) const;

 private:
  struct Bar {
    core::Instant from;
    std::optional<core::Instant> to;  // none: never healed
    std::uint64_t number = 0;         // of the fault
    std::vector<core::Member> nodes;
    std::vector<std::string> labels;       // the longest first
    const sim::FaultType* type = nullptr;  // null: an item of `messages`
    bool lasts = true;
  };

  void on_fate(const core::Record& record);
  [[nodiscard]] std::vector<PlacedText> placements(const Bar& bar, const TimeScale& scale, const Style& style) const;

  const sim::Scenario& scenario_;
  std::vector<Bar> bars_;
  std::vector<std::size_t> open_;  // the bars of faults that may still end
};

}  // namespace tools
