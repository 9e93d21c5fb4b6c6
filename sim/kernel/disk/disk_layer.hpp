// The system calls that change or sync the files on a node's disk: they fill its journal, and meet its faults.
// disk_layer.cpp has the changes, and disk_syncs.cpp the syncs and mappings.
#pragma once

#include "sim/kernel/disk/disk_records.hpp"
#include "sim/kernel/disk/node_directory.hpp"
#include "sim/kernel/files/descriptors.hpp"
#include "sim/kernel/files/paths.hpp"

namespace tools::program {

class DiskLayer {
 public:
  static constexpr core::Duration kLookAgain = core::Duration::ms(10);  // at a disk that hangs

  // `disk` has the faults in force. REQUIRES: it and the directory outlive this.
  DiskLayer(NodeDirectory& directory, sim::Disk& disk, DiskRecords records)
      : directory_{directory}, disk_{disk}, records_{std::move(records)} {}

  CallStep write, allocate, truncate, watch_mapping, open, create, remove, rename, sync, sync_mapping, copy, set_flags,
      wait_while_hung, unsupported;

  [[nodiscard]] bool has(const OpenFile& open) const { return S_ISREG(open.about.st_mode) && has(real_path(open)); }
  // Where a write goes. `from`: -1 for the file's position.
  static ByteRange range_of_write(const OpenFile& open, off_t from, std::size_t size);
  // False: the disk has no space for it.
  bool before_write(const Call& call, const OpenFile& open, ByteRange range);
  // Nothing if the file is not on this disk.
  void add_to_sync(SyncWait& sync, const OpenFile& open, ByteRange range, bool only_data) const;
  // The call returns `result` when the sync has ended, unless that fails.
  Outcome begin_sync(const Call& call, SyncWait sync, long result);
  long end_sync(const Call& call, const SyncWait& sync, long result);
  // The same steps without a call that waits. The first returns the disk's latency; nothing: the disk hangs.
  std::optional<core::Duration> start_sync(SyncWait& sync);
  bool finish_sync(const Machine& machine, const SyncWait& sync);                      // false: it has failed
  void record_call(const Call& call, std::string_view type, const std::string& path);  // if it succeeds

  // The threads of the machine are about to run.
  void before_step(Machine& machine);
  [[nodiscard]] unsigned hidden_links(ino_t inode);  // see UnsyncedNames
  // An `io_error` with this `file` has made a sync fail.
  [[nodiscard]] bool has_failed(const std::string& pattern) const { return failed_patterns_.contains(pattern); }
  [[nodiscard]] DiskRecords& records() { return records_; }

  // If set, it gets the real path and the new size before each truncation.
  std::function<void(const std::string&, off_t)> on_truncation;

 private:
  // The journal opens, reads and links the node's files, which inotify must not report.
  class JournalInUse {
   public:
    JournalInUse(NodeDirectory& directory, core::Instant now);

    explicit operator bool() const { return journal_ != nullptr; }
    Journal* operator->() const { return journal_; }

   private:
    Journal* journal_;
    std::optional<Watchers::Hidden> hidden_;
  };

  [[nodiscard]] bool has(const std::string& path) const { return directory_.is_on_disk(path); }
  [[nodiscard]] bool follows_writes() {
    return directory_.journal() != nullptr || directory_.fills_up() || records_.wants_calls();
  }
  JournalInUse journal() { return {directory_, records_.now()}; }

  bool take_space(const struct stat& file, ByteRange range);  // false: there is none
  void before_resize(const std::string& path, const struct stat& file, ByteRange freed);
  void before_truncation(const Call& call, const std::string& path, off_t size);
  void report_removal(const Call& call, const std::string& path);
  void change_name(const Call& call, std::string_view type, const std::string& path,
                   const std::string& moved_from = "");

  [[nodiscard]] std::vector<sim::Disk::SyncError> errors_of(const std::string& path) const;  // "": the whole disk
  bool sync_part(const Machine& machine, const SyncWait& sync, const SyncWait::Part& part);  // false: it has failed
  void check_mappings(Machine& machine);

  NodeDirectory& directory_;
  sim::Disk& disk_;
  DiskRecords records_;
  core::Instant next_check_;  // of the mappings
  std::set<std::string> failed_patterns_;
  std::set<std::uint32_t> spent_errors_;
};

}  // namespace tools::program
