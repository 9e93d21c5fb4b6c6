// Merges the records of all processes of a live run, and the run's own, into one sequence in the order of time.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "tools/live/emulator/node_output.hpp"
#include "tools/live/emulator/shared_memory_log.hpp"

namespace tools {

// Gets what nodes write as soon as it is read, before it is merged.
struct NodeOutputListener {
  virtual void on_record(core::Record& record) = 0;
  virtual void on_lamp_command(const core::LampCommand& command) = 0;
  virtual void on_member_line(sim::MemberLine line) = 0;

 protected:
  ~NodeOutputListener() = default;
};

class TraceMerger final : public core::RecordSink {
 public:
  // REQUIRES: the log outlives it.
  TraceMerger(std::size_t members, SharedMemoryLog& log) : log_{log}, queues_(members + 1), earliest_(members) {}

  // A record of the run itself. It gets the present time, but a `light` record has its own, at which the lamp changed,
  // and a `fault` or `heal` that of its first on_change().
  // Later records of a member are no earlier than its `crash`, `pause` or `resume`: a record that a node had begun when
  // it was stopped has had no effect yet, so it may be dated later.
  void on(const core::Record& record) override;
  // The run is about to change links, clocks or disks. The `fault` or `heal` record for that follows.
  void on_change();
  // A `crash` or `pause` whose process was stopped at `since` or a little later. It is dated before all that others can
  // have noticed of it, and after the node's own records. REQUIRES: those have been collected.
  void on_stop(const core::Record& record, core::Instant since);

  // Reads what the nodes have written. `running`: the members that may be writing.
  void collect(std::span<const core::Member> running, NodeOutputListener& listener);
  // Reads what one node has written.
  void read(core::Member member, NodeOutputListener& listener);
  // Reads the rest of what a node has written whose process has ended.
  void collect_last(core::Member member, NodeOutputListener& listener);

  // All records up to this time have been collected.
  [[nodiscard]] core::Instant complete_until() const { return complete_until_; }
  // The earliest record that has not been returned yet, if it is complete_until() or earlier.
  std::optional<OwnedRecord> next();

 private:
  void add_own(const core::Record& record, core::Instant at);
  void number_message(core::Record& record);

  SharedMemoryLog& log_;
  std::vector<std::deque<OwnedRecord>> queues_;  // by member; the run's own last
  std::vector<core::Instant> earliest_;          // by member: the earliest time that its next record can get
  core::Instant complete_until_;
  std::optional<core::Instant> changed_at_;  // of a change that has no record yet
  std::map<std::tuple<core::Member, core::Member, std::uint64_t>, std::uint64_t>
      messages_;  // (from, to, number): number in the trace
  std::string bytes_;
};

}  // namespace tools
