// The report of an exhaustive search, as text and as JSON.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "core/json/json.hpp"
#include "sim/search/states/search.hpp"
#include "tools/base/style.hpp"
#include "tools/search/fuzz/shrink_failure.hpp"

namespace tools {

struct CheckReport {
  enum class Ended : std::uint8_t { exhausted, found, states, depth, time, interrupted };

  const sim::Scenario* group = nullptr;
  sim::Bounds bounds;
  sim::SearchLimits limits;
  unsigned searched = 0;  // the most external events in a run of the last search
  Ended ended{};
  unsigned explored = 0;         // all runs with up to so many external events were explored
  sim::SearchFigures figures{};  // of the last search
  // The violation that was found, and the file with its scenario.
  std::optional<ShrinkResult> result{};
  std::string out{};

  [[nodiscard]] sim::Bounds bounds_of_search() const;
  void note(const sim::Search& search, Ended how);
};

// Why a search ended by itself: it found a violation, everything was explored, or a bound was reached.
CheckReport::Ended end_of(const sim::Search& search, const sim::SearchLimits& limits);

// "4 nodes, 3 of 10 events": of the last search
std::string stage_in_words(const CheckReport& report);

// `reports`: first the one whose search ended the command, then those of other scopes. `search`: see search_id().
std::string check_text(std::span<const CheckReport> reports, const std::string& program, const Style& style);
Json check_json(std::span<const CheckReport> reports, const std::string& search);
Json bounds_json(const sim::Bounds& bounds);

std::string with_commas(std::uint64_t number);  // "12,345,678"

}  // namespace tools
