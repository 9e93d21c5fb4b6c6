#include "net/store/history_first.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <utility>

namespace net {

HistoryFirst::HistoryFirst(Store& store) : store_{store} {
  if (rlimit files{}; getrlimit(RLIMIT_NOFILE, &files) == 0)
    most_open_ = std::clamp<rlim_t>(files.rlim_cur / 16, 1, 256);
}

// If too many are open, this one is synced at once. Its name is synced with those that wait.
void HistoryFirst::on_written(DiskFile file) {
  if (const std::lock_guard lock{mutex_}; unsynced_.size() < most_open_) return unsynced_.push_back(std::move(file));
  file.sync();
  file.close();
}

void HistoryFirst::on_complete(core::Seq through) {
  const std::lock_guard lock{mutex_};
  complete_ = through;
}

void HistoryFirst::write(std::span<const core::WriteAheadRecord> records) {
  const auto is_snapshot = [](const auto& record) { return std::holds_alternative<core::SnapshotTaken>(record); };
  if (std::ranges::any_of(records, is_snapshot)) sync_if_there_are(0);
  store_.write(records);
}

// Else hundreds of files would wait for the next snapshot, and that batch for them.
bool HistoryFirst::maintain() {
  sync_if_there_are(32);
  return store_.maintain();
}

void HistoryFirst::sync_if_there_are(std::size_t least) {
  std::unique_lock lock{mutex_};
  if (unsynced_.size() < least) return;
  std::vector<DiskFile> files = std::exchange(unsynced_, {});
  const core::Seq complete = complete_;
  lock.unlock();
  for (DiskFile& file : files) {
    file.sync();
    file.close();
  }
  if (!files.empty()) sync_folder(files.front().path().parent_path());
  store_.keep_log_after(complete);
}

}  // namespace net
