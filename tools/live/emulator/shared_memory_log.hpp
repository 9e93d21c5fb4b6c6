// Memory that all processes of a live run share. It is created before the first of them is forked and outlives each of
// them: what a node has written here is kept even if the node is killed in the next instant. It holds two kinds of
// logs.
//
// - Records: each node writes to a ring buffer of its own, and only the run reads it. The bytes are written before the
//   counter that covers them, so the reader never sees half a record.
//   While a node makes a record, `pending` holds a lower bound of the record's time. So the reader knows up to when it
//   has every record: up to the earliest `pending`, or, if none is set, up to the time at which it began to check.
// - Changes: the run writes what faults do to links, clocks and disks (environment_change.hpp). Each node reads the new
//   ones before it sends or receives a message.
//
// A node can also hold all nodes until the run has seen its newest record, which may trigger a fault.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace tools {

class SharedMemoryLog {
 public:
  static constexpr std::size_t kRingBytes = 8 << 20, kChangesBytes = 4 << 20;

  // Throws std::system_error if there is not enough memory.
  SharedMemoryLog(std::size_t members, std::size_t faults, std::size_t events = 0);
  ~SharedMemoryLog();
  SharedMemoryLog(const SharedMemoryLog&) = delete;
  SharedMemoryLog& operator=(const SharedMemoryLog&) = delete;

  // The start of the run by the machine's clock. Set once, before the nodes start.
  void set_origin(core::Instant origin);
  [[nodiscard]] core::Instant origin() const;
  // Run time: 0 is the origin.
  [[nodiscard]] core::Instant now() const;

  // For a node: begin_record() returns the time for its next record, write_record() writes that record. Waits while the
  // ring is full. The run does not act on the record before end_record(), which it calls itself for a dead process.
  core::Instant begin_record(core::Member member);
  void write_record(core::Member member, std::string_view record);
  void end_record(core::Member member);

  // For the run: all records of these running members that are older than the result have been written.
  [[nodiscard]] core::Instant complete_until(std::span<const core::Member> members) const;
  // For the run: the member's next record. False: there is none yet.
  bool read_record(core::Member member, std::string& record);

  // Counts a record that this fault waits for. Returns how many all nodes have counted.
  std::uint64_t count_for(std::size_t fault);
  // From now on wait_for_release() waits, in every process, until the run has released the present time.
  void hold();
  void wait_for_release() const;
  // For the run: all faults that records up to this time trigger have struck.
  void release(core::Instant until);

  // The ids of the scenario's single events, by their places. A node tells one before it sends the event to others.
  void set_id_of(std::size_t event, core::EventId id);
  [[nodiscard]] core::EventId id_of(std::size_t event) const;  // null: it is not accepted yet

  void write_change(std::string_view change);
  // The change at this position, which moves on to the next one. Empty: there is none yet.
  [[nodiscard]] std::string_view read_change(std::size_t& position) const;

 private:
  struct Shared;
  struct Ring;
  [[nodiscard]] Ring& ring(core::Member member) const;
  [[nodiscard]] char* changes() const;
  [[nodiscard]] std::atomic<std::uint64_t>* counts() const;

  std::size_t members_, faults_, size_;
  Shared* shared_;
};

}  // namespace tools
