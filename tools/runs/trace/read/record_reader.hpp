// Reads the records of a trace as they were when it was written, except for payloads, which a trace does not have.
#pragma once

#include <optional>
#include <string>

#include "core/event/event.hpp"
#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/trace/trace_reader.hpp"

namespace tools {

class RecordReader {
 public:
  // Reads the header. Throws BadInput, like next(), with the number of a line that cannot be read.
  explicit RecordReader(const std::string& path);

  // The scenario in the header; its `file` is the path of the trace.
  [[nodiscard]] const sim::Scenario& scenario() const { return scenario_; }
  [[nodiscard]] const Json& header() const { return trace_.header(); }
  [[nodiscard]] std::uint64_t seed() const { return scenario_.seed; }

  // Reads the next record. False if there is none, or if the file ends in the middle of it.
  bool next();
  // REQUIRES: next() returned true. Valid until the next call of it.
  [[nodiscard]] const core::Record& record() const { return record_; }
  // The current line of the file: of the record, the header or the end.
  [[nodiscard]] const std::string& text() const { return trace_.text(); }
  // The last line of a complete trace, after next() returned false.
  [[nodiscard]] const std::optional<Json>& end() const { return end_; }

 private:
  void read(const Json& line);
  void read_carried(const Json& line);
  void read_note(const Json& line);
  void read_loss(const Json& line);
  void read_violation(const Json& line);
  void read_message(const Json& line);
  void read_body(const Json& line);
  void read_event(const Json& line);
  void read_fault(const Json& line);
  void read_city(const Json& line);

  // Fields by name; these throw if a field is missing or invalid.
  [[nodiscard]] std::string text(const Json& line, const char* field) const;
  [[nodiscard]] std::uint64_t number(const Json& line, const char* field) const;
  [[nodiscard]] core::Member member(const Json& value) const;  // null: nobody
  [[nodiscard]] core::Member member(const Json& line, const char* field) const;
  [[nodiscard]] core::EventId event_id(const Json& value) const;  // null: number 0
  [[nodiscard]] std::uint32_t approach(const Json& value) const;
  template <class Enum>
  [[nodiscard]] Enum named(const Json& line, const char* field, std::size_t count) const;
  [[noreturn]] void wrong(const std::string& what) const;

  TraceReader trace_;
  sim::Scenario scenario_;
  core::Record record_{};
  core::Event event_{};
  core::EventNames names_;
  core::Details details_{};
  std::optional<Json> end_;
};

}  // namespace tools
