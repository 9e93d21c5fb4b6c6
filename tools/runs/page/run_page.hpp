// The HTML page of one run: its trace, its story, and an explanation if it failed.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/runs/jobs/campaign.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/runs/page/account.hpp"
#include "tools/runs/page/report_file.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"

namespace tools {

// A page has the first kWholeRecords records of a run. Of the rest it has only the rarer kinds.
class RunPage : private core::RecordSink {
 public:
  // Plays the same run again, for this sink.
  using Repetition = std::function<void(core::RecordSink&)>;

  // REQUIRES: both outlive it. With `repeat`, it keeps no records for an explanation, but plays a run again that needs
  // one.
  RunPage(ReportFile& file, const Job& job, Repetition repeat = {})
      : file_{file},
        trace_{file.next_trace(*job.scenario), *job.scenario, job.seed, job.mode, repeat_arguments(job)},
        account_{job},
        repeat_{std::move(repeat)} {}

  // The records of the run go to these sinks, too.
  void listen(std::vector<core::RecordSink*>& sinks);
  // The run has ended; the file stands in its place from now on. `program`: as it was called.
  void end(const Result& result, const std::string& program);
  // What the page leaves out, and how to see that; empty if it has the whole run.
  [[nodiscard]] std::string shortening() const;

 private:
  static constexpr std::uint64_t kWholeRecords = 2'000'000, kWithEvents = 2'500'000;

  void on(const core::Record& record) override;

  ReportFile& file_;
  JsonlTrace trace_;
  Account account_;
  Repetition repeat_;
  std::uint64_t written_ = 0;
  std::optional<core::Instant> whole_until_, events_until_;
  std::array<std::optional<core::Instant>, core::kKinds> first_left_out_;  // by kind
};

}  // namespace tools
