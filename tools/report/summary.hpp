// Many runs as text: one line for each file, the first failures in full, and commands that repeat them.
#pragma once

#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "tools/base/style.hpp"
#include "tools/jobs/campaign.hpp"
#include "tools/report/detector.hpp"
#include "tools/report/recurrence.hpp"

namespace tools {

class Summary {
 public:
  // REQUIRES: `jobs` outlives it.
  Summary(const Jobs& jobs, std::ostream& out, Style style, std::string program, bool details = false);

  void add(const Result& result);  // prints the line of a file after its last run
  void end(bool complete);         // prints the totals

 private:
  struct Remark {
    std::string first;
    std::size_t runs = 0;
  };
  struct File {
    std::size_t passed = 0, failed = 0;
    bool programs = false;  // the nodes are programs, so there is nothing to say about leaders
    DetectorTable detector;
    Recurrence recurrence;
    core::Duration leaderless;  // the worst
    std::uint64_t leaderless_seed = 0;
    std::optional<sim::JudgedTime> least_judged;  // by `progress`
    std::map<std::string, Remark> remarks;        // warnings, and notes of what was not tested, by their topic
    std::map<std::string, std::uint64_t> tested;  // runs, by rule
    std::vector<std::string> failures;            // the first few, as text
    std::vector<std::uint64_t> more;              // seeds of the next few
  };

  void print_file(const std::string& name);

  const Jobs& jobs_;
  std::ostream& out_;
  Style style_;
  std::string program_;
  bool details_;
  std::string current_;  // the file being run
  File file_;
  std::size_t width_ = 0;  // of the longest file name
  std::size_t passed_ = 0, failed_ = 0;
};

}  // namespace tools
