// The figures of a run. The terminal, JSON, CSV, `compare` and the reports all take them from this table.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "tools/runs/jobs/campaign.hpp"

namespace tools {

struct FigureKind {
  std::string_view name;     // in JSON and CSV
  std::string_view subject;  // which several figures may share: "detection time"
  std::string_view part;     // of the subject: "median"; may be empty
  std::string_view unit;     // empty for a count
  std::string_view meaning;
  std::optional<double> (*of)(const Result&) = nullptr;  // no value: the run had nothing to measure

  [[nodiscard]] bool is_whole() const { return unit.empty() || unit == "bytes"; }
  [[nodiscard]] bool is_by_type() const { return name.find(':') != name.npos; }
  [[nodiscard]] std::string title() const;  // "detection time, median"
};

// All but the counts of messages by type, in the order in which they are shown.
std::span<const FigureKind> figure_kinds();

// The name of such a count is this and the type.
constexpr std::string_view kMessagesOfType = "messages:";
constexpr std::string_view kByType = "messages by type";  // their subject

// It refers to `name`. REQUIRES: that is in the table, or is a count of messages by type.
FigureKind figure_kind(std::string_view name);

// By name. A type of which no message was sent is left out. The waits need Result::times.
using FigureValues = std::map<std::string, double, std::less<>>;
FigureValues figure_values(const Result& result);

// As in the table; then the types of the built-in protocol in their order, and those of programs.
bool is_shown_before(std::string_view a, std::string_view b);

// With all its digits: "21.37".
std::string exact_text(double value);
// With four digits, or all that come before the point: "21.37", "1130", "15872".
std::string rounded_text(double value);

}  // namespace tools
