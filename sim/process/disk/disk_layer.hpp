// The system calls that change or sync the files in a node's directory: they fill its journal, and meet its faults.
#pragma once

#include "sim/process/disk/node_directory.hpp"
#include "sim/process/files/descriptors.hpp"
#include "sim/process/files/paths.hpp"
#include "sim/record/timeline.hpp"

namespace tools::program {

class DiskLayer {
 public:
  // `disk` has the faults in force. REQUIRES: all outlive this.
  DiskLayer(NodeDirectory& directory, sim::Disk& disk, const sim::Timeline& timeline)
      : directory_{directory}, disk_{disk}, timeline_{timeline} {}

  CallStep write, allocate, truncate, check_mapping, open, create, remove, rename, sync, copy, set_flags,
      wait_while_hung, unsupported;

  // `from`: -1 for the file's position. False: the disk is full.
  bool before_write(const OpenFile& open, off_t from, std::size_t size);
  // The call returns `result` when the sync has ended.
  Outcome begin_sync(const Call& call, SyncWait sync, long result);
  void end_sync(const SyncWait& sync);
  [[nodiscard]] unsigned hidden_links(ino_t inode);  // see Journal

 private:
  [[nodiscard]] bool has(const std::string& path) const { return is_within(path, directory_.path()); }
  [[nodiscard]] bool has(const OpenFile& open) const { return S_ISREG(open.about.st_mode) && has(real_path(open)); }
  Journal* journal();

  std::optional<Outcome> resize(const std::string& path, off_t size);
  void change_name(const Call& call, const std::string& path, const std::string& moved_from = "");
  Wait wait_for_disk(const Call& call, Resume then, SyncWait sync);

  NodeDirectory& directory_;
  sim::Disk& disk_;
  const sim::Timeline& timeline_;
};

}  // namespace tools::program
