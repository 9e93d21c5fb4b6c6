// Many runs as text: one line for each file, the first failures in full, and commands that repeat them.
#pragma once

#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "tools/base/style.hpp"
#include "tools/runs/jobs/campaign.hpp"
#include "tools/runs/report/detector.hpp"
#include "tools/runs/report/figure_text.hpp"
#include "tools/runs/report/recurrence.hpp"

namespace tools {

// Of one file's matrix.
bool are_variants(const sim::Scenario& a, const sim::Scenario& b);

// It prints the figures of a matrix, and with `details` those of any scenario, if the results have their `times`.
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
  struct Longest {
    core::Duration time;
    std::uint64_t seed = 0;
    std::optional<core::Instant> open_since{};  // it has lasted to the end, and so counts before all that have not

    void add(core::Duration one, std::uint64_t its_seed);
    void add_open(const sim::Span& one, std::uint64_t its_seed);
  };
  struct File {
    std::size_t runs = 0;  // that it is to have
    std::size_t passed = 0, failed = 0;
    bool programs = false;  // the nodes are programs, so there is nothing to say about leaders
    DetectorTable detector;
    Recurrence recurrence;
    Longest failover, leaderless;                 // the second: after the first election, or if there was none
    Longest two_leaders;
    Longest wait, stall;                          // of clients, if they are long
    std::uint64_t most_lost = 0, seed_of_loss = 0;
    std::optional<sim::JudgedTime> least_judged;  // by `progress`
    std::map<std::string, Remark> remarks;        // warnings, and notes of what was not tested, by their topic
    std::map<std::string, std::uint64_t> tested;  // runs, by rule
    std::vector<std::string> failures;            // the first few, as text
    std::vector<std::uint64_t> more;              // seeds of the next few
  };

  [[nodiscard]] std::string seed_text(std::uint64_t seed) const;
  // `measured`: the words for a time that has ended.
  [[nodiscard]] std::string text_of(const std::string& what, const char* measured, const Longest& longest) const;
  [[nodiscard]] std::string leaders_text() const;
  [[nodiscard]] std::string clients_text() const;
  void add_waits(const ClientWaits& waits, core::Instant end, std::uint64_t seed);
  void print_file(const std::string& name);
  void add_figures(const Result& result);
  void print_figures();

  const Jobs& jobs_;
  std::ostream& out_;
  Style style_;
  std::string program_;
  bool details_;
  bool has_matrix_ = false;
  std::string current_;  // the file being run
  File file_;
  std::vector<VariantFigures> variants_;  // of that file, if their figures are shown
  std::size_t width_ = 0;                 // of the longest file name
  std::size_t passed_ = 0, failed_ = 0;
};

}  // namespace tools
