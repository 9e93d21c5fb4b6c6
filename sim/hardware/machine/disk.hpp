// The disk of one machine: what a node has written, which part of it is synced, and which faults the disk has.
//
// A write goes to the cache of the operating system. The next sync makes everything written so far safe. A killed
// process loses nothing, since the operating system still writes its cache out; a power failure loses the cache. One
// sync is in progress at a time. It covers what was written before it began; the next one covers all that has gathered
// meanwhile.
//
// Damage is noticed at the next start wherever it is: in a promise, an entry, the snapshot or a pending event.
// A node cannot know what else is missing, so it drops all
// its state. That is why the model needs no place of the damage.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/rng.hpp"
#include "core/store/persistent_state.hpp"
#include "sim/hardware/network/latency_table.hpp"

namespace sim {

// So begins the text of the `loss` record of a sync that an `io_error` has struck.
constexpr const char* kFailsToSync = "fails to sync ";

class Disk {
 public:
  // What a crash of the process does to the unsynced writes: the process is killed (nothing is lost), the power fails,
  // or it fails while the cache is being written out in order.
  enum class OnCrash : std::uint8_t { kill, lose_unsynced, torn_write };

  struct SyncError {
    std::string file;  // a pattern
    bool once = false;
    std::uint32_t injection = 0;  // tells it from all others
  };

  // The faults in force.
  struct Condition {
    OnCrash on_crash = OnCrash::kill;
    bool full = false;                   // writes fail
    bool hangs = false;                  // no sync ends
    const LatencyTable* slow = nullptr;  // latency of a sync, in place of the usual one
    std::uint32_t slow_by = 0;           // slow: index of the fault in the scenario that causes it
    std::vector<SyncError> failing{};
  };

  // `usual`: latency of a sync; null: none. REQUIRES: it outlives the disk, and so does what a condition refers to.
  explicit Disk(const LatencyTable* usual = nullptr, core::Rng rng = {}) : usual_{usual}, rng_{rng} {}

  // True: the disk hangs no more, and a sync that was due meanwhile can end now.
  [[nodiscard]] bool set(const Condition& condition);
  [[nodiscard]] bool hangs() const { return condition_.hangs; }
  [[nodiscard]] bool full() const { return condition_.full; }
  [[nodiscard]] bool slow() const { return condition_.slow != nullptr; }
  [[nodiscard]] const std::vector<SyncError>& failing() const { return condition_.failing; }
  // Syncs take no time.
  [[nodiscard]] bool instant() const { return latency() == nullptr && !condition_.hangs; }

  // Writes into the cache. REQUIRES: not full.
  void write(const core::WriteAheadRecord& record);
  // A write whose contents the caller keeps: it has reached the disk once safe() is at least the result. It may still
  // be in its process, so even a kill keeps only the first few of these. REQUIRES: the disk gets no other kind.
  std::uint64_t write_in_background();
  // Writes and syncs in no time. REQUIRES: not full, and nothing is unsynced.
  void write_through(const core::WriteAheadRecord& record);
  // See PersistentState::delivered.
  void note_delivered(core::Point last) {
    if (last.seq > synced_.delivered.seq) synced_.delivered = last;
  }
  // A sync begins. Returns when it is due, unless the disk hangs then. REQUIRES: none is in progress.
  Duration begin_sync();
  // The sync that began last is due. False: the disk hangs, so the sync does not end before set() says so.
  [[nodiscard]] bool sync();
  // The process died. Decides which of its unsynced writes survive, and returns by which rule.
  OnCrash crash(bool power_off = false);

  // Damages the synced state. The next read() notices it.
  void damage() { damaged_ = true; }
  [[nodiscard]] bool damaged() const { return damaged_; }
  // An old copy takes the place of the synced state, which read() does not notice. REQUIRES: nothing is unsynced.
  void replace(core::PersistentState copy) {
    synced_ = std::move(copy);
    went_back_ = true;
  }
  [[nodiscard]] bool went_back() const { return went_back_; }
  // A new process reads the disk. False: the data was damaged, and the disk now holds PersistentState::forgotten.
  bool read(Member self, std::uint64_t incarnation);

  // REQUIRES: a process that starts has called read() before.
  [[nodiscard]] const core::PersistentState& synced() const { return synced_; }
  [[nodiscard]] std::size_t unsynced() const { return cache_.size(); }
  // How many records were written in all and not lost, and how many of these are synced.
  [[nodiscard]] std::uint64_t written() const { return written_; }
  [[nodiscard]] std::uint64_t safe() const { return written_ - cache_.size(); }

 private:
  [[nodiscard]] const LatencyTable* latency() const { return condition_.slow != nullptr ? condition_.slow : usual_; }

  void apply_writes();  // those that the sync covers

  const LatencyTable* usual_;
  core::Rng rng_;
  Condition condition_;
  core::PersistentState synced_;
  std::vector<std::optional<core::WriteAheadRecord>> cache_;  // written and not synced, oldest first
  std::size_t syncing_ = 0;  // so many of them, from the front, are covered by the sync in progress
  std::uint64_t written_ = 0;
  bool damaged_ = false;
  bool went_back_ = false;
  bool overdue_ = false;  // a sync was due while the disk hung
};

}  // namespace sim
