// All changes of a disk that are not durable yet, and the rules by which they become so.
//
// A file's contents become durable by its own sync. Under `posix`, all names do by the sync of any directory. Under
// `ext4`, names and resizes are one transaction, which is committed by the sync of a file or directory whose metadata
// has changed. Everything is durable after 30 s, or when the journal is full.
#pragma once

#include <set>

#include "sim/kernel/disk/mapped_file.hpp"
#include "sim/kernel/disk/unsynced_file.hpp"
#include "sim/kernel/disk/unsynced_names.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools::program {

class Journal {
 public:
  static constexpr core::Duration kWriteBack = core::Duration::s(30);
  static constexpr std::size_t kMostBytes = 32 << 20, kMostMappedBytes = 256 << 20, kMostFiles = 256;

  Journal(sim::DiskModel model, UnsyncedNames names)
      : is_ext4_{model == sim::DiskModel::ext4}, names_{std::move(names)} {}

  // Sets the time for all that follows.
  void advance(core::Instant now);

  // A write or resize is about to be made. `path`: any way to open the file.
  void before_change(Change::Kind kind, const std::string& path, const struct stat& file, ByteRange range);
  NameChange prepare(const std::string& path, const std::string& moved_from) {
    return names_.prepare(path, moved_from);
  }
  void finish(NameChange name, bool happened);
  [[nodiscard]] const UnsyncedNames& names() const { return names_; }

  // The file is about to be mapped for writing.
  void watch(const std::string& path, ino_t inode);
  [[nodiscard]] std::size_t watched_files() const { return mapped_.size(); }
  // Writes through mappings count from when this was last called.
  void find_mapped_writes();
  void find_mapped_writes(ino_t inode, ByteRange range);
  void watch_only(const std::set<ino_t>& inodes);
  // The files that were too large or too many to watch, since the last call.
  std::vector<std::string> take_unwatched() { return std::exchange(unwatched_, {}); }

  // A sync covers what was changed before it began.
  [[nodiscard]] Mark mark() const { return changes_; }
  void sync_file(ino_t inode, ByteRange range, bool only_data, Mark until);
  void sync_directory(ino_t inode, Mark until);
  void sync_all(Mark until);
  std::optional<Loss> fail_sync(ino_t inode, ByteRange range, Mark until);  // see UnsyncedFile::fail()
  // The contents of the file are durable as they are now, with what the host is about to change.
  void forget(ino_t inode);
  void clear();  // everything is

  // The power fails. Returns the newest first.
  std::vector<Loss> lose(std::optional<Tear> tear);

 private:
  struct Entry {
    Change change;
    ino_t inode;  // 0: it is about a name
    ByteRange range;
  };
  struct Watched {
    MappedFile copy;
    ino_t inode;
    core::Instant compared;  // as a whole
  };

  void add(const Entry& entry, std::string_view old, off_t old_size);
  void change_file(ino_t inode, const auto& step);
  void commit(Mark until);
  Watched* watched(ino_t inode);

  bool is_ext4_;
  core::Instant now_;
  Mark changes_ = 0;
  UnsyncedNames names_;
  std::map<ino_t, UnsyncedFile> files_;
  std::size_t memory_ = 0;              // of these
  std::deque<Entry> by_age_, resizes_;  // some may be durable already
  std::list<Watched> mapped_;           // in the order of their mapping
  std::vector<std::string> unwatched_;
};

}  // namespace tools::program
