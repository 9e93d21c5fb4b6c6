// Writes the records of one run as JSON Lines: a header, one object for each record, an end.
#pragma once

#include <cstdint>
#include <string>

#include "core/trace/record.hpp"
#include "sim/base/text/json.hpp"
#include "sim/run/world/replay.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/base/byte_sink.hpp"
#include "tools/base/mode.hpp"

namespace tools {

constexpr int kTraceVersion = 1;

class JsonlTrace : public core::RecordSink {
 public:
  // Writes the header. `repeat`: the arguments that make this run again, if there are any.
  // REQUIRES: `out` and `scenario` outlive the trace.
  JsonlTrace(ByteSink& out, const sim::Scenario& scenario, std::uint64_t seed, Mode mode = Mode::sim,
             const std::string& repeat = "");

  void on(const core::Record& record) override;
  // Writes the last line and commits `out`. Throws BadInput if the file could not be written.
  void end(const sim::Outcome& outcome);
  // Passes on the lines that it still holds.
  void flush();

 private:
  void write_header(const sim::Scenario& scenario, std::uint64_t seed, Mode mode, const std::string& repeat);

  ByteSink& out_;
  const sim::Scenario& scenario_;
  std::string buffer_;  // lines that are not in `out_` yet
};

// [{"name", "held", "detail"}]
Json expectations_json(const sim::Judgement& judgement);

}  // namespace tools
