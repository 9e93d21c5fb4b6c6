#include "net/store/history_first.hpp"

#include <algorithm>
#include <utility>

#include "net/store/sqlite.hpp"
#include "net/store/sync_path.hpp"

namespace net {

void try_to_sync(const std::filesystem::path& path) {
  try {
    sync_path(path);
  } catch (const StoreError&) {
    return;
  }
}

void HistoryFirst::on_written(std::filesystem::path file) {
  const std::lock_guard lock{mutex_};
  unsynced_.push_back(std::move(file));
}

void HistoryFirst::write(std::span<const core::WriteAheadRecord> records) {
  const auto is_snapshot = [](const auto& record) { return std::holds_alternative<core::SnapshotTaken>(record); };
  if (std::ranges::any_of(records, is_snapshot)) sync_if_there_are(1);
  store_.write(records);
}

// Else hundreds of files would wait for the next snapshot, and that batch for them.
bool HistoryFirst::maintain() {
  sync_if_there_are(32);
  return store_.maintain();
}

void HistoryFirst::sync_if_there_are(std::size_t least) {
  std::vector<std::filesystem::path> files;
  if (const std::lock_guard lock{mutex_}; unsynced_.size() >= least) files.swap(unsynced_);
  for (const std::filesystem::path& file : files) try_to_sync(file);
  if (!files.empty()) try_to_sync(files.front().parent_path());
}

}  // namespace net
