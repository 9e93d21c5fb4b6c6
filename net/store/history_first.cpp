#include "net/store/history_first.hpp"

#include <algorithm>
#include <utility>

namespace net {

// If too many are open, this one is synced at once. Its name is synced with those that wait.
void HistoryFirst::on_written(DiskFile file) {
  constexpr std::size_t kMostOpen = 256;
  if (const std::lock_guard lock{mutex_}; unsynced_.size() < kMostOpen) return unsynced_.push_back(std::move(file));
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
