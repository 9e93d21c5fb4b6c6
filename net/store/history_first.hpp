// A store that syncs the history before a snapshot lets its log drop those events. Otherwise a power failure of all
// members would take acknowledged events from consumers for good. This runs on the disk's thread, so the node goes on.
#pragma once

#include <filesystem>
#include <mutex>
#include <vector>

#include "net/port/stable_storage.hpp"

namespace net {

class HistoryFirst final : public StableStorage {
 public:
  explicit HistoryFirst(StableStorage& store) : store_{store} {}  // REQUIRES: it outlives this

  void on_written(std::filesystem::path file);  // from any thread; all are in one folder
  void write(std::span<const core::WriteAheadRecord> records) override;
  bool maintain() override;

 private:
  void sync_if_there_are(std::size_t least);

  StableStorage& store_;
  std::mutex mutex_;
  std::vector<std::filesystem::path> unsynced_;
};

// A failure stops nothing: what a history lacks, other members have.
void try_to_sync(const std::filesystem::path& path);

}  // namespace net
