// `expect.command`: a program of the user's that reads the trace and the nodes' directories, and judges the run.
#pragma once

#include "sim/process/computer/computers.hpp"
#include "tools/base/output_file.hpp"
#include "tools/trace/jsonl_trace.hpp"

namespace tools {

class JudgingCommand {
 public:
  // Writes the trace from now on. REQUIRES: all that `run` refers to outlives this.
  explicit JudgingCommand(ComputerRun run);

  // Runs the command, and records a violation if it fails. Throws BadInput.
  void judge();

 private:
  // Until the command reads it.
  class TraceFile final : public core::RecordSink {
   public:
    TraceFile(const std::string& path, const ComputerRun& run) : file_{path}, trace_{file_, run.scenario, run.seed} {}
    void on(const core::Record& record) override {
      if (open_) trace_.on(record);
    }
    void close() { open_ = false, trace_.flush(), file_.commit(); }

   private:
    OutputFile file_;
    JsonlTrace trace_;
    bool open_ = true;
  };

  ComputerRun run_;
  std::string path_;
  TraceFile trace_;
};

}  // namespace tools
