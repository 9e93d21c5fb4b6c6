// The faults of a run as bars along a time axis, in several rows where they overlap.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/facts/run_facts.hpp"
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
  // REQUIRES: the facts outlive it, and know each record first.
  explicit FaultLanes(const sim::RunFacts& run) : run_{run}, scenario_{run.scenario} {}

  void on(const core::Record& record);  // REQUIRES: a fault or fate

  struct Drawing {
    std::vector<Strip> lanes;
    std::size_t left_out = 0;  // faults that found no room
  };
  [[nodiscard]] Drawing draw(const TimeScale& scale, const Style& style) const;

 private:
  struct Bar {
    std::vector<std::string> labels;        // the longest first
    const sim::FaultSpan* fault = nullptr;  // null: an item of `messages`
    sim::Span fate{};

    [[nodiscard]] sim::Span span() const;  // a crash for good is only a moment, since its node has a row
  };

  void on_fate(const core::Record& record);
  [[nodiscard]] std::vector<PlacedText> placements(const Bar& bar, const TimeScale& scale, const Style& style) const;

  const sim::RunFacts& run_;
  const sim::Scenario& scenario_;
  std::vector<Bar> bars_;
};

}  // namespace tools
