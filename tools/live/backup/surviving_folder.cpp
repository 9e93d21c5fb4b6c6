#include "tools/live/backup/surviving_folder.hpp"

#include <sys/file.h>

#include <iostream>

#include "core/base/bad_input.hpp"
#include "net/backup/backup_writer.hpp"
#include "net/store/store.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

net::GroupFile group_file_in(const fs::path& folder) {
  try {
    std::string mended;
    return net::read_group_file(folder / "group.json", mended).value_or(net::GroupFile{});
  } catch (const net::GroupFileError& error) {
    const std::string what = error.what();  // its advice is for the start of a node
    throw net::BadBackup("cannot be used: " + what.substr(0, what.rfind(';')));
  }
}

// To open a store changes it.
core::PersistentState state_in(const fs::path& folder, const net::GroupFile& file, const fs::path& scratch) {
  const core::Member self = file.membership ? file.membership->place_of(file.self.id) : core::kNobody;
  if (!file.membership || self == core::kNobody)
    throw net::BadBackup("is not the data directory of a member with sockets");
  if (!fs::exists(folder / "store.db")) throw net::BadBackup("has no store.db, as with volatile storage");
  fs::create_directory(scratch);
  for (const char* name : {"store.db", "store.db-wal", "store.db-journal", "store.db-marks"}) {
    if (!fs::exists(folder / name)) continue;
    fs::copy_file(folder / name, scratch / name);
    fs::permissions(scratch / name, fs::perms::owner_read | fs::perms::owner_write);
  }
  const core::Config config = net::config_of(file.membership->config(), {});
  try {
    if (net::SyncMarks marks{scratch / "store.db"}; !marks.exist()) {
      std::cerr
          << "warning: there is no store.db-marks, so it cannot be checked whether the store has its last writes\n";
      marks.create({});
    }
    return net::Store{scratch / "store.db", config, self, file.group, {.copied = net::CopiedStore::use}}.load();
  } catch (const net::StoreError& error) {
    std::string what = error.what();
    if (what.starts_with(scratch.string())) what.erase(0, scratch.string().size() + 1);
    throw net::BadBackup("cannot be used: " + what);
  }
}

}  // namespace

FolderLock::FolderLock(const fs::path& folder) : file_{std::fopen((folder / "lock").c_str(), "re"), &std::fclose} {
  if (file_ != nullptr && flock(fileno(file_.get()), LOCK_SH | LOCK_NB) != 0)
    throw BadInput("bellwether: " + folder.string() +
                   ": is in use by a running node; stop that first. Nothing was changed");
}

void copy_surviving_folder(const fs::path& folder, const fs::path& scratch, BackupCopy& copy) {
  const FolderLock lock{folder};
  const net::GroupFile file = group_file_in(folder);
  core::PersistentState state = state_in(folder, file, scratch);
  fs::remove_all(scratch);
  if (state.log.size() == 0) throw net::BadBackup("has no events: its member was new, or had lost its state");
  if (state.recovering)
    std::cerr << "warning: " << file.self.name << " had lost its state, and has recovered only the events up to "
              << state.log.size() << ". Any other member, or a backup, is likely to have more\n";
  const net::EventHistory history{folder / "history", UINT64_MAX};
  for (net::BackupWriter writer{net::backup_of(file, std::move(state)), history}; !writer.done();)
    copy.add(writer.next());
}

}  // namespace tools
