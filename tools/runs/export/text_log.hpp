// A trace as lines of text: one for each record, in one column or in a column for each node.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "tools/runs/report/strip.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace tools {

struct LogFormat {
  bool columns = false;  // one for each node
  std::size_t width = 80;
  bool heartbeats = false;       // shown, too
  std::set<core::Kind> kinds{};  // only these; empty: all
  Style style{};
};

class TextLog {
 public:
  // `members`: the nodes whose records will come, ascending. REQUIRES: the scenario outlives it.
  TextLog(const sim::Scenario& scenario, const std::vector<core::Member>& members, LogFormat format);

  // The names of the columns.
  [[nodiscard]] std::string head() const;
  // Empty if the record is not shown.
  std::string lines(const core::Record& record);
  // What was left out, and which flags show it.
  [[nodiscard]] std::string notes() const;

  static constexpr std::size_t kLeastColumn = 12, kLeastWidth = 40, kMostWidth = 1000;

 private:
  [[nodiscard]] std::string time(core::Instant at);
  [[nodiscard]] std::string in_column(const core::Record& record);
  [[nodiscard]] std::string across(const core::Record& record);
  [[nodiscard]] bool hides(const core::Record& record);

  const sim::Scenario& scenario_;
  LogFormat format_;
  RecordText record_text_;
  std::vector<core::Member> shown_, left_out_;  // nodes that have a column, and those for which there was no room
  std::size_t time_width_ = 0, column_ = 0, name_width_ = 0;
  std::string last_time_;
  std::uint64_t heartbeats_ = 0;  // left out
};

}  // namespace tools
