// Results as CSV (RFC 4180, with plain line feeds), a row for each run. tools/docs/formats.md explains the columns.
#pragma once

#include <string>
#include <vector>
#include "tools/jobs/campaign.hpp"

namespace tools {

constexpr const char* kCsvVersion = "1";  // in the column `format`

class ResultsCsv {
 public:
  // Each path that a variant sets gets a column, `set:PATH`.
  explicit ResultsCsv(const std::vector<sim::Scenario>& scenarios);

  // Its row; before the first one, the names of the columns. REQUIRES: it has its `times`.
  std::string lines(const Result& result);

 private:
  std::vector<std::string> paths_;
  bool begun_ = false;
};

}  // namespace tools
