// The HTML page of one run: its trace, its story, and an explanation if it failed.
#pragma once

#include <string>
#include <vector>

#include "tools/jobs/campaign.hpp"
#include "tools/page/account.hpp"
#include "tools/page/report_file.hpp"
#include "tools/trace/jsonl_trace.hpp"

namespace tools {

class RunPage {
 public:
  // REQUIRES: both outlive it.
  RunPage(ReportFile& file, const Job& job)
      : file_{file}, trace_{file.next_trace(*job.scenario), *job.scenario, job.seed, job.mode}, account_{job} {}

  // The records of the run go to these sinks, too.
  void listen(std::vector<core::RecordSink*>& sinks) { sinks.push_back(&trace_), account_.listen(sinks); }
  // The run has ended; the file stands in its place from now on. `program`: as it was called.
  void end(const sim::Outcome& outcome, const std::string& program);

 private:
  ReportFile& file_;
  JsonlTrace trace_;
  Account account_;
};

}  // namespace tools
