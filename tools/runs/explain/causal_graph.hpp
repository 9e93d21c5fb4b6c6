// The records of a run as a graph of possible causes (Lamport: "Time, clocks, and the ordering of events in a
// distributed system", CACM 1978): the records of a node follow one another, and a message is sent before it arrives.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <vector>

#include "core/trace/record.hpp"

namespace tools {

using RecordIndex = std::uint32_t;  // in the run, from 0
constexpr RecordIndex kNoRecord = UINT32_MAX;

class CausalGraph : public core::RecordSink {
 public:
  void on(const core::Record& record) override;  // keeps a copy, without the payload of its event

  [[nodiscard]] RecordIndex size() const { return static_cast<RecordIndex>(records_.size()); }
  [[nodiscard]] const core::Record& at(RecordIndex index) const { return records_[index]; }
  // The record before this one at its node. Faults, drops and violations belong to no node.
  [[nodiscard]] RecordIndex before(RecordIndex index) const { return before_[index]; }
  [[nodiscard]] RecordIndex sent(RecordIndex index) const { return sent_[index]; }  // the `send` of a recv or drop
  [[nodiscard]] const core::EventNames& names() const { return *names_; }
  // A `recv` of a message that has arrived before.
  [[nodiscard]] bool is_duplicate(RecordIndex index) const;

  // The first record from `from` on, or the last one before `end`, for which `is(record)` holds; else kNoRecord.
  [[nodiscard]] RecordIndex first(auto&& is, RecordIndex from = 0) const {
    for (RecordIndex index = from; index < size(); ++index)
      if (is(at(index))) return index;
    return kNoRecord;
  }
  [[nodiscard]] RecordIndex last(auto&& is, RecordIndex end, RecordIndex from = 0) const {
    for (RecordIndex index = end; index > from; --index)
      if (is(at(index - 1))) return index - 1;
    return kNoRecord;
  }

  // The shortest causal path, both ends included: fewest messages, then fewest records; messages that carry events are
  // preferred. Empty if `from` cannot have caused `to`.
  [[nodiscard]] std::vector<RecordIndex> path(RecordIndex from, RecordIndex to) const;

 private:
  std::vector<core::Record> records_;
  std::vector<RecordIndex> before_, sent_;
  std::map<core::Member, RecordIndex> newest_;  // of each node
  std::map<std::uint64_t, RecordIndex> sends_;  // by message number
  std::deque<core::Event> events_;              // records point into these; a deque never moves its items
  std::deque<core::Details> details_;
  std::unique_ptr<core::EventNames> names_ = std::make_unique<core::EventNames>();
};

}  // namespace tools
