// How to take back all changes of a directory that are not durable yet. The files are real, and always show the newest
// state, as the page cache does.
//
// A file's contents become durable by its own sync. Names (creations, renames, removals) become durable in order, by
// the sync of any directory. Both also do after 30 s, or when the journal is full.
#pragma once

#include <sys/stat.h>

#include <deque>
#include <filesystem>
#include <map>
#include <string>

#include "core/base/rng.hpp"
#include "sim/process/disk/identities.hpp"
#include "sim/process/tracee/descriptor.hpp"

namespace tools::program {

class Journal {
 public:
  static constexpr core::Duration kWriteBack = core::Duration::s(30);
  static constexpr std::size_t kMostBytes = 32 << 20, kMostFiles = 256;

  using Mark = std::uint64_t;  // counts changes

  // `attic`: a directory on the same file system, for removed files. REQUIRES: `identities` outlive this.
  Journal(std::filesystem::path attic, FileIdentities& identities)
      : attic_{std::move(attic)}, identities_{identities} {}

  // Sets the time for all that follows.
  void advance(core::Instant now);

  // These bytes are about to be written, or cut off. `path`: any way to open the file.
  void before_change(const std::string& path, const struct stat& file, off_t from, off_t to, bool writes);

  // A name that is about to be created, removed, or replaced by the file `moved_from`.
  struct NameChange {
    std::string path, moved_from;
    std::string kept{};   // in the attic: what had that name; "": nothing had
    ino_t kept_file = 0;  // unless that is a directory
    bool exchanged = false;
  };
  NameChange prepare(const std::string& path, const std::string& moved_from = "");
  void finish(NameChange change, bool happened);
  // How many of its links lie in the attic.
  [[nodiscard]] unsigned hidden_links(ino_t inode) const;

  // A sync covers what was changed before it began.
  [[nodiscard]] Mark mark() const { return changes_; }
  void sync_file(ino_t inode, Mark until);
  void sync_names(Mark until);
  void sync_all(Mark until);

  // The power fails. With `tear`, a random first part of the names and of each file's changes survives, and a write may
  // end at any sector.
  void lose(core::Rng* tear);

 private:
  struct Change {
    Mark mark;
    core::Instant at;
    off_t from, written_to, old_size;
    std::string old_bytes;
  };
  struct File {
    Descriptor handle;  // only for reading, so that the file can still be executed
    std::deque<Change> changes;
  };
  struct NameEntry {
    Mark mark;
    core::Instant at;
    NameChange change;
  };

  static void take_back(File& file, core::Rng* tear);

  std::filesystem::path attic_;
  FileIdentities& identities_;
  core::Instant now_;
  Mark changes_ = 0;
  std::size_t bytes_ = 0;
  std::map<ino_t, File> files_;
  std::map<Mark, ino_t> by_age_;  // each file, by its oldest change
  std::deque<NameEntry> names_;
};

}  // namespace tools::program
