// The results of many runs, added up. Partial sums can be added in any order, so the shards of a campaign give the same
// report as the whole campaign in one process, unless it learns.
#pragma once

#include "core/json/json.hpp"
#include "tools/search/fuzz/fuzz_run.hpp"

namespace tools {

// The scenario file of a failing run.
struct SavedFailure {
  std::string file;
  std::string size;     // in words, after shrinking: "3 nodes, 2 faults, 1 send; 1-minimal ..."
  std::string drawn{};  // its text, until it is shrunk; not in the files of shards
};

// Which run of a campaign. The variants of the file as written come first, then the drawn runs by their seeds.
struct RunKey {
  bool is_drawn = true;
  std::uint64_t variant = 0;  // of the file as written
  std::uint64_t seed = 1;

  static RunKey of(const FuzzRun& run) { return {!run.as_written, run.as_written.value_or(0), run.seed}; }
  friend auto operator<=>(const RunKey&, const RunKey&) = default;
};

// Runs that failed in the same way.
struct FailureGroup {
  struct Run {
    core::Instant at;
    std::string detail;
    std::optional<SavedFailure> saved;
    std::shared_ptr<const sim::Scenario> scenario{};  // null: the run was read from the file of a shard
    std::string cause{};                              // of a crash: it tells different ones apart
    std::optional<sim::Failure> failure{};            // not in the files of shards
    std::vector<std::string> values{};                // see FuzzRun
    std::string repeat{};                             // likewise
  };
  std::uint64_t count = 0;
  std::map<RunKey, Run> first;
  Counts values{};                     // runs, by the values of the matrix
};

class CampaignStats {
 public:
  // `keep`: the number of failing runs to remember for each signature; at least 1.
  explicit CampaignStats(std::uint64_t keep) : keep_(keep) {}

  void add(const FuzzRun& run);
  void add(const CampaignStats& other);

  std::uint64_t runs = 0, repeated = 0, settled = 0, halted = 0, ended_early = 0, events = 0;
  // Runs of the file as written. They count among the failures and add warnings, but are in no other figure.
  std::uint64_t as_written = 0, failed_as_written = 0;
  core::Duration simulated;
  Counts faults, records;
  Counts tested, notes;  // runs, by rule and by topic
  Counts reached;        // runs; see reach.hpp
  Counts values;         // runs, by the values of the matrix
  Features features;
  std::set<std::string> warnings;                // see FuzzRun
  std::map<std::string, FailureGroup> failures;  // by signature

  std::map<std::string, std::string> why_untested;  // by rule: the first in the alphabet of what the runs say

  [[nodiscard]] std::uint64_t failed() const;
  // No run has failed, but only because none has put any rule to the test.
  [[nodiscard]] bool has_judged_nothing() const;

  [[nodiscard]] Json json() const;  // complete: from_json() restores the object
  static CampaignStats from_json(const Json& json,
                                 std::uint64_t keep);  // throws Json::Error

 private:
  void add_drawn(const FuzzRun& run);
  void trim(FailureGroup& same) const;

  std::uint64_t keep_;
};

}  // namespace tools
