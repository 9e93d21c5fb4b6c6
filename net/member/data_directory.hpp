// The directory with the state of a node. Only one process can use it at a time.
#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "core/store/disk_position.hpp"
#include "net/discovery/group_file.hpp"
#include "net/member/node_log.hpp"
#include "net/member/node_options.hpp"
#include "net/store/recover_store.hpp"

namespace tools {

// What a member starts with.
struct RecoveredState {
  std::unique_ptr<net::Store> store;  // null: the group is volatile
  core::PersistentState durable;
  std::uint64_t incarnation = 0;
  std::uint64_t memory = 0;  // see core::crash_count()
  core::DiskPosition position;
  std::uint64_t last_event = 0;  // the number of its own
};

// The name of each new folder is on the disk, too. Throws BadInput and net::StoreError.
void make_folders(const std::filesystem::path& folder);

class DataDirectory {
 public:
  // Creates the directory if it is missing. A node that has one keeps its identity; a new node gets it from `options`.
  // Throws BadInput if another process uses the directory, or if it belongs to another node. Throws net::StoreError if
  // the store is a copy, is newer, or cannot be written. Changes nothing on disk
  // until save() is called.
  DataDirectory(const NodeOptions& options, Log log);
  ~DataDirectory();
  DataDirectory(const DataDirectory&) = delete;
  DataDirectory& operator=(const DataDirectory&) = delete;

  net::GroupFile file;  // changes are on disk after save()
  // When the folder was used last; 0: it is new. See Address::boot.
  [[nodiscard]] std::uint64_t last_boot() const { return last_boot_; }
  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  void save() const { net::write_group_file(path_ / "group.json", file); }
  // For the history and peers.seen. A durable member ends if it cannot write them; a volatile one goes on.
  [[nodiscard]] net::OnFailedWrite on_failed_write() const;

  // The group has given the member's place away. The node is a newcomer again, and its store will be set aside.
  void give_up_place();
  // The node is the first member of a restored group, and its state is still in the backup.
  [[nodiscard]] bool awaits_restore() const;

  // Starts the next incarnation of the member. A store that is damaged or old is moved away: the
  // node gets the state from the others.
  // Throws net::StoreError. REQUIRES: config outlives the store.
  RecoveredState recover(const core::Config& config, core::Member self);

 private:
  void load_identity(const NodeOptions& options);
  void restore(RecoveredState& state, const core::Config& config, core::Member self);
  void check_store(const NodeOptions& options) const;
  void load(RecoveredState& state, const core::Config& config, core::Member self);

  std::filesystem::path path_;
  net::CopiedStore copied_;
  Log log_;
  bool durable_;
  std::uint64_t history_bytes_, last_boot_ = 0;
  int lock_ = -1;
};

}  // namespace tools
