// How to take back the creations, renames and removals that are not durable yet. They become durable in order.
#pragma once

#include <array>
#include <deque>
#include <filesystem>

#include "sim/kernel/disk/change.hpp"
#include "sim/kernel/disk/identities.hpp"

namespace tools::program {

// A name that is about to be created, removed, or replaced by the file `moved_from`.
struct NameChange {
  std::string path, moved_from;
  std::string kept{};   // in the attic: what had that name; "": nothing had
  ino_t kept_file = 0;  // unless that is a directory
  bool exchanged = false;
};

class UnsyncedNames {
 public:
  // `attic`: a directory on the same file system, for removed files. REQUIRES: `identities` outlive this.
  UnsyncedNames(std::filesystem::path attic, FileIdentities& identities)
      : attic_{std::move(attic)}, identities_{identities} {}

  NameChange prepare(const std::string& path, const std::string& moved_from);
  void finish(NameChange name, bool happened, Mark mark, core::Instant now);

  // How many of its links lie in the attic.
  [[nodiscard]] unsigned hidden_links(ino_t inode) const;
  [[nodiscard]] bool is_new(ino_t inode) const;
  [[nodiscard]] bool involves(ino_t inode) const;  // as the file, or as its directory
  [[nodiscard]] std::vector<Mark> marks() const;

  void sync(Mark until);
  // Takes all back. Returns the newest first, without names that have come and gone.
  std::vector<Loss> lose();

 private:
  struct Entry {
    Change change;
    NameChange name;
    ino_t created;
    std::array<ino_t, 5> involved;
  };

  std::filesystem::path attic_;
  FileIdentities& identities_;
  std::uint64_t kept_ = 0;
  std::deque<Entry> entries_;
};

}  // namespace tools::program
