// The file of a backup. After the line kBackupMagic come blocks: a kind (1 byte), the length of the content (4 bytes),
// a checksum (8 bytes), both little-endian, and the content. Each checksum covers the one before it, too. The kinds
// come in the order of BackupBlock; entries and the snapshot are encoded as in the store. Versions 1 and 2 have the
// same blocks; 2 keeps out release 54085717, which would skip the deletes in the log.
#pragma once

#include <cstdint>
#include <stdexcept>
#include <string>

#include "core/store/persistent_state.hpp"
#include "net/discovery/group_file.hpp"

namespace net {

constexpr std::string_view kBackupMagic = "bellwether-backup 2\n", kOldBackupMagic = "bellwether-backup 1\n";
constexpr std::size_t kBackupBlockHead = 13, kLongestBackupBlock = 4 << 20;

enum class BackupBlock : std::uint8_t {
  head = 1,  // JSON; once
  history,   // consecutive entries from before the log; there may be gaps between blocks
  snapshot,  // a piece of it
  log,       // the next entries
  end,       // empty; once
};

// what() says what is wrong with the file.
struct BadBackup : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// All of a backup but its history.
struct Backup {
  std::string group{}, member{};  // member: whose state it is
  std::uint64_t time = 0;         // when that was taken, in seconds since 1970
  BootstrapConfig charter{};
  core::Epoch promised = 0;
  std::uint64_t last_incarnation = 0;  // of any member
  core::SnapshotRef snapshot{};
  core::Log log{};
  bool keeps_large_events = true;  // false: from release 54085717, which ended the log before an event over 64 KiB
};

// The whole log of `state` counts as committed. REQUIRES: the group is founded.
Backup backup_of(const GroupFile& file, core::PersistentState state);

Json head_of(const Backup& backup);
// Without snapshot and entries. Throws BadValue.
Backup backup_with_head(const Json& head);
std::uint64_t block_checksum(std::uint64_t before, BackupBlock kind, std::string_view content);

}  // namespace net
