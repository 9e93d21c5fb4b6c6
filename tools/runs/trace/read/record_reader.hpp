// Reads the records of a trace as they were when it was written, except for payloads, which a trace does not have.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/trace/trace_reader.hpp"

namespace tools {

class RecordReader {
 public:
  // Reads the header. Throws BadInput, like next(), with the number of a line that cannot be read.
  explicit RecordReader(const std::string& path);
  ~RecordReader();

  // The scenario in the header; its `file` is the path of the trace.
  [[nodiscard]] const sim::Scenario& scenario() const { return scenario_; }
  [[nodiscard]] const Json& header() const { return trace_.header(); }
  [[nodiscard]] std::uint64_t seed() const { return scenario_.seed; }

  // From now on, next() skips other records, and does not read their fields. The test gets only the kind and the time.
  void skip_unless(std::function<bool(const core::Record&)> is_wanted) { is_wanted_ = std::move(is_wanted); }
  // Reads the next record. False if there is none, or if the file ends in the middle of it.
  bool next();
  // REQUIRES: next() returned true. Valid until the next call of it.
  [[nodiscard]] const core::Record& record() const { return record_; }
  // The current line of the file: of the record, the header or the end.
  [[nodiscard]] const std::string& text() const { return trace_.text(); }
  // The last line of a complete trace, after next() returned false.
  [[nodiscard]] const std::optional<Json>& end() const { return end_; }
  // Warns on stderr if next() has reached the end of the file without an `end` record.
  void warn_if_cut_off() const;

 private:
  struct Buffers;

  TraceReader trace_;
  sim::Scenario scenario_;
  core::Record record_{};
  std::unique_ptr<Buffers> buffers_;
  std::function<bool(const core::Record&)> is_wanted_;
  std::optional<Json> end_;
  bool is_cut_off_ = false;
};

}  // namespace tools
