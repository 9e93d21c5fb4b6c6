// The events that a node has delivered, for consumers: the newest are in its log, older ones in its history.
#pragma once

#include "core/json/json.hpp"
#include "core/node/node.hpp"
#include "net/store/event_history.hpp"

namespace tools {

struct EventRange {
  core::Seq first = 0, last = 0;
};

class DeliveredEvents {
 public:
  // `is_new`: this is the member's first start, so a history is that of another group. REQUIRES: the node has not
  // started yet; it and the config outlive this.
  DeliveredEvents(const core::Node& node, const core::Config& config, net::EventHistory history, bool is_new);

  void on(const core::Record& record);
  // The last delivery has reached the place of a snapshot. The next snapshot may drop the log up to there.
  [[nodiscard]] bool at_snapshot() const { return snapshot_passed_ == recorded_; }
  // The answer to TAIL (net/api/client_api.hpp).
  [[nodiscard]] net::Json from(core::Seq seq) const;
  // Consecutive entries of about so many bytes; none: the node does not have this one.
  [[nodiscard]] std::vector<core::Entry> entries_from(core::Seq seq, std::size_t bytes) const;
  // Null: the node does not have it. Valid until the next call, or the next input of the node.
  [[nodiscard]] const core::Event* at(core::Seq seq) const;
  [[nodiscard]] const net::EventHistory& history() const { return history_; }
  [[nodiscard]] net::EventHistory& history() { return history_; }
  [[nodiscard]] core::Seq last() const { return recorded_; }

  // The oldest event that the node has.
  [[nodiscard]] core::Seq first() const { return next_after(0); }
  // The log has dropped the events up to this one, and the history has got those that the node has delivered itself.
  [[nodiscard]] core::Seq history_end() const { return std::min(node_.log().base().seq, flushed_); }
  // The first of those events from this one on that the history lacks, and has room for; 0: there is none.
  [[nodiscard]] core::Seq first_missing(core::Seq from) const;
  // All events from this one on that the history lacks and has room for, as ranges.
  [[nodiscard]] std::vector<EventRange> gaps_from(core::Seq from) const;
  // Takes another node's entries, which begin with this missing one. Returns the number after the last that it has
  // taken.
  core::Seq fill(core::Seq first, std::span<const core::Entry> entries);

 private:
  [[nodiscard]] core::Seq next_after(core::Seq missing) const {
    return std::min(history_.next_after(missing), node_.log().base().seq + 1);
  }

  const core::Node& node_;
  const core::Config& config_;
  net::EventHistory history_;
  mutable std::vector<core::Entry> read_;  // by at(): clients repeat consecutive events
  core::Seq snapshot_passed_ = 0;
  core::Seq recorded_;             // the last delivery whose record has come; the node is ahead while its disk syncs
  core::Seq flushed_ = recorded_;  // up to here, no delivered event waits for its file
};

}  // namespace tools
