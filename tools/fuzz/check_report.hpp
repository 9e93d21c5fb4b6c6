// The report of an exhaustive search, as text and as JSON.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "sim/explore/search.hpp"
#include "tools/fuzz/shrink_failure.hpp"
#include "tools/report/style.hpp"

namespace tools {

struct CheckReport {
  enum class Ended : std::uint8_t { exhausted, found, states, depth, time, interrupted };

  const sim::Scenario* group = nullptr;
  sim::Bounds bounds;
  sim::SearchLimits limits;
  Ended ended{};
  unsigned explored = 0;         // all runs with up to so many external events were explored
  sim::SearchFigures figures{};  // of the last search
  // The violation that was found, and the file with its scenario.
  std::optional<ShrinkResult> result{};
  std::string out{};

  // Notes how a search with at most so many external events in a run has ended.
  void note(const sim::Search& search, Ended how, unsigned external);
};

// Why a search ended by itself: it found a violation, everything was explored, or a bound was reached.
CheckReport::Ended end_of(const sim::Search& search, const sim::SearchLimits& limits);

std::string check_text(const CheckReport& report, const std::string& program, const Style& style);
nlohmann::ordered_json check_json(const CheckReport& report);

std::string with_commas(std::uint64_t number);  // "12,345,678"

}  // namespace tools
