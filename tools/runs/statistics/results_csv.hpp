// Results as CSV (RFC 4180, with plain line feeds), a row for each run. tools/docs/formats.md explains the columns.
#pragma once

#include <string>
#include <vector>
#include "tools/runs/figures/figure_table.hpp"

namespace tools {

constexpr const char* kCsvVersion = "1";  // in the column `format`

class ResultsCsv {
 public:
  // Each path that a variant sets gets a column, `set:PATH`.
  explicit ResultsCsv(const std::vector<sim::Scenario>& scenarios);

  // The lines that can be written now, beginning with the names of the columns. Programs choose the types of their
  // messages, so their rows wait for the end. REQUIRES: it has its `times`.
  std::string add(const Result& result);
  std::string end();

 private:
  struct Row {
    std::string start;  // as written, but for the counts of messages by type
    FigureValues types;
  };

  std::vector<std::string> paths_;
  bool has_programs_ = false;
  std::vector<std::string> types_;  // the names of their columns
  std::string head_;                // likewise its start; empty once it is written
  bool begun_ = false;
  std::vector<Row> waiting_;
};

}  // namespace tools
