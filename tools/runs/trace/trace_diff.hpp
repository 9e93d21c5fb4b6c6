// Finds the first difference between two traces. Both are read line by line; equal lines cost one comparison of bytes.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/runs/trace/trace_reader.hpp"

namespace tools {

// One of the traces from the first different line on.
struct Divergence {
  std::optional<Json> record;  // none: the trace ends before or in this line
  bool torn = false;           // the trace ends in the middle of this line
  std::vector<Json> after;     // a few records that follow
};

struct HeaderField {
  std::string path;  // "config.group.quorum"
  Json a, b;         // null: missing
};

struct TraceDiff {
  std::vector<HeaderField> header;  // fields that differ; the records may be equal nevertheless
  std::uint64_t records = 0;        // equal ones before the difference, without header and end
  std::vector<Json> before;         // the last few of them
  std::size_t line = 0;             // of the first difference, in both files; 0: there is none
  Divergence a, b;
  std::string digest;  // of equal traces; empty if they are incomplete

  [[nodiscard]] bool equal() const { return line == 0; }
};

// REQUIRES: both readers are at the header. Throws BadInput if a line that must be parsed is no record.
TraceDiff compare(TraceReader& a, TraceReader& b);

// The fields in which the records differ, without those that are for display only.
std::vector<std::string> differing_fields(const Json& a, const Json& b);

}  // namespace tools
