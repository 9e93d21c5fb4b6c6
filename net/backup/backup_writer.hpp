// Makes the bytes of a backup, a block at a time: a node goes on with its work in between.
#pragma once

#include "net/backup/backup_format.hpp"
#include "net/store/event_history.hpp"

namespace net {

class BackupWriter {
 public:
  // What the history drops meanwhile is left out. REQUIRES: it outlives the writer.
  BackupWriter(Backup backup, const EventHistory& history)
      : backup_{std::move(backup)}, history_{history}, logged_{backup_.log.base().seq} {}

  [[nodiscard]] bool done() const { return last_ == BackupBlock::end; }
  // REQUIRES: not done.
  std::string next();
  // The history is needed up to here.
  [[nodiscard]] core::Seq base() const { return backup_.log.base().seq; }

 private:
  std::vector<core::Entry> next_of_history();
  std::string block(BackupBlock kind, std::string_view content);

  const Backup backup_;
  const EventHistory& history_;
  core::Seq older_ = 1, logged_;    // the next entry of the history; the last one written of the log
  std::size_t snapshot_bytes_ = 0;  // written
  std::optional<BackupBlock> last_;
  std::uint64_t checksum_ = 0;
};

}  // namespace net
