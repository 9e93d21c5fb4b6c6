#include "net/member/data_directory.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <random>

#include "core/base/bad_input.hpp"
#include "net/backup/backup_reader.hpp"
#include "net/backup/restored_group.hpp"
#include "net/member/changed_settings.hpp"
#include "net/store/event_history.hpp"
#include "net/store/private_path.hpp"
#include "net/store/set_aside.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kAdvice = "; choose another folder with --data";

// A number for this start that is greater than all before, even if the last one is lost. If the clock is behind, the
// group still knows the last one: see MembershipManager. The number must differ from that one all the same, or a member
// with an emptied folder would take the group's record of its former process for its own.
std::uint64_t start_after(std::uint64_t last) {
  constexpr std::int64_t start_of_2025 = 1'735'689'600'000;  // Unix time
  constexpr std::uint32_t kSpread = 1 << 20;
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::int64_t ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count() - start_of_2025;
  if (ms > 1 && static_cast<std::uint64_t>(ms) > last) return static_cast<std::uint64_t>(ms);
  return last + 2 + std::random_device{}() % kSpread;
}

net::Identity identity_of(const NodeOptions& options) {
  net::Identity self{options.id.value_or(core::Id128{}), options.name, options.rank};
  if (!options.id) self.id = net::make_id();
  if (self.name.empty()) self.name = net::name_for(self.id);
  return self;
}

int lock_file(const fs::path& file) {
  const int lock = open(file.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644);
  if (lock < 0)
    throw BadInput("bellwether: " + file.string() + ": cannot be opened: " + std::strerror(errno) + kAdvice);
  if (flock(lock, LOCK_EX | LOCK_NB) == 0) return lock;
  close(lock);
  throw BadInput("bellwether: " + file.parent_path().string() +
                 ": another process is a node with this folder; stop that one, or choose another --data");
}

net::Backup read_restore_file(const fs::path& folder, net::BackupReader::OnHistory on_history = {}) {
  const fs::path file = folder / net::kRestoreFile;
  try {
    net::BackupReader reader{std::move(on_history)};
    net::read_in_pieces(file, [&](std::string_view bytes) { reader.feed(bytes); });
    return reader.finish();
  } catch (const net::BadBackup& bad) {
    throw BadInput("bellwether: " + file.string() + ": " + bad.what() + "; empty the folder, and `restore` again");
  }
}

// The node would take such a folder for an empty one.
void refuse_unfinished_restore(const fs::path& folder) {
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator{folder, ignored})
    if (net::is_of_unfinished_restore(entry.path().filename()))
      throw BadInput("bellwether: " + folder.string() + ": a `restore` to this folder has not finished; run it again");
}

}  // namespace

// An empty folder may be from a start at which one of these syncs has failed.
void make_folders(const fs::path& folder) {
  std::error_code error, ignored;
  if (fs::create_directories(folder, error)) fs::permissions(folder, fs::perms::owner_all, ignored);
  if (error) throw BadInput("bellwether: " + folder.string() + ": cannot be made: " + error.message() + kAdvice);
  if (!fs::is_empty(folder, ignored)) return;
  for (fs::path inner = fs::absolute(folder, ignored); inner.has_relative_path(); inner = inner.parent_path())
    if (access(inner.parent_path().c_str(), R_OK | W_OK) == 0) net::sync_folder(inner.parent_path());
}

DataDirectory::DataDirectory(const NodeOptions& options, Log log)
    : path_{options.data},
      copied_{options.moved ? net::CopiedStore::use : net::CopiedStore::refuse},
      log_{std::move(log)},
      durable_{options.settings.storage == core::Storage::durable},
      history_bytes_{options.output.history_mb << 20} {
  make_folders(path_);
  for (const char* name : {"", "lock", "group.json", "group.json.copy", "peers.seen", "history"})
    net::require_access(path_ / name);
  lock_ = lock_file(path_ / "lock");
  try {
    load_identity(options);
    check_store(options);
    last_boot_ = file.boots;
    file.boots = start_after(file.boots);
  } catch (const net::GroupFileError& wrong) {
    close(lock_);
    throw BadInput(std::string("bellwether: ") + wrong.what());
  } catch (...) {
    close(lock_);
    throw;
  }
}

DataDirectory::~DataDirectory() {
  close(lock_);
}

void DataDirectory::load_identity(const NodeOptions& options) {
  std::string damage;
  auto found = net::read_group_file(path_ / "group.json", damage);
  if (!damage.empty()) log_(damage);
  if (!found) {
    file.group = options.group;
    file.self = identity_of(options);
    if (!fs::exists(path_ / net::kRestoreFile)) return refuse_unfinished_restore(path_);
    const net::Backup backup = read_restore_file(path_);
    if (backup.snapshot != nullptr)
      refuse_changed_settings(path_, net::config_of(backup.charter, options.settings), backup.snapshot->state);
    return net::found_restored_group(backup, file);
  }
  file = std::move(*found);
  const std::string here = "bellwether: " + path_.string() + ": belongs to " + file.self.name;
  if (file.group != options.group)
    throw BadInput(here + " of group " + file.group + ", not of " + options.group +
                   "; give --group, or choose another folder");
  if (options.id && *options.id != file.self.id)
    throw BadInput(here + ", whose id is " + net::text_of(file.self.id) + "; leave --id out, or choose another folder");
  if (!options.name.empty() && options.name != file.self.name)
    throw BadInput(here + "; leave --name out, or choose another folder");
  if (options.rank != 0 && options.rank != file.self.rank)
    throw BadInput(here + ", whose rank is " + std::to_string(file.self.rank) +
                   "; leave --rank out: the others know it");
}

void DataDirectory::check_store(const NodeOptions& options) const {
  if (!durable_) {
    if (!fs::exists(path_ / "store.db")) return;
    throw BadInput(path_.string() +
                   ": this node keeps its state here, and would lose it; start it with --storage durable");
  }
  const bool founded = file.bootstrap.founded;
  const core::Config config = founded ? net::config_of(*file.bootstrap.config, options.settings) : core::Config{};
  const auto snapshot = net::Store::peek_snapshot(path_ / "store.db", copied_, config.size());
  if (snapshot && founded) refuse_changed_settings(path_, config, *snapshot);
}

net::OnFailedWrite DataDirectory::on_failed_write() const {
  if (durable_) return {};
  return [log = log_, told = false](const net::StoreError& error) mutable {
    if (!std::exchange(told, true)) log(std::string(error.what()) + "; the node keeps in memory what it cannot write");
  };
}

void DataDirectory::give_up_place() {
  file.incarnation = 0;
  file.bootstrap.lost_state = true;
  save();
}

bool DataDirectory::awaits_restore() const {
  return file.starts.empty() && file.bootstrap.founded && file.bootstrap.config->restores > 0 &&
         fs::exists(path_ / net::kRestoreFile);
}

// Can be repeated after a crash, until the group's file has a start.
void DataDirectory::restore(RecoveredState& state, const core::Config& config, core::Member self) {
  net::remove_path(path_ / "history");
  net::EventHistory history{path_ / "history", history_bytes_};
  net::Backup backup = read_restore_file(path_, [&](std::span<const core::Entry> entries) { history.fill(entries); });
  if (backup.snapshot != nullptr) refuse_changed_settings(path_, config, backup.snapshot->state);
  log_("founds a new group from a backup of " + backup.group + " that ends with event " +
       std::to_string(backup.log.size()));
  state.incarnation = file.boots;
  state.durable = net::restored_state(std::move(backup), self, state.incarnation);
  if (config.storage != core::Storage::durable) return;
  net::RecoveredStore made = net::recover_store(path_ / "store.db", {config, self, file.group}, copied_, 0, file.boots);
  made.store->forget(state.incarnation);
  made.state = made.store->load();
  net::take_up(state.durable, made);
  state.durable.snapshot = made.state.snapshot;  // the store knows its chunks
  state.store = std::move(made.store);
}

RecoveredState DataDirectory::recover(const core::Config& config, core::Member self) {
  RecoveredState state;
  net::make_private(path_ / "history");  // that of an older release
  if (awaits_restore()) {
    restore(state, config, self);
  } else if (config.storage == core::Storage::durable) {
    load(state, config, self);
  } else {
    const bool first = file.incarnation == 0 && !file.bootstrap.lost_state;
    state.incarnation = first ? 1 : std::max(file.incarnation + 1, file.boots);  // the folder may be an old copy
    if (state.incarnation > 1) state.durable = core::PersistentState::forgotten(self, state.incarnation);
  }
  if (state.store != nullptr) state.store->defer_snapshots();
  state.memory = core::crash_count(state.durable.crashes, self);
  state.position = core::position_of(state.durable);
  state.last_event = state.durable.last_number;
  if (file.starts.size() == net::GroupFile::kMostStarts) file.starts.erase(file.starts.begin());
  file.starts.push_back(file.boots);
  file.incarnation = state.incarnation;
  file.bootstrap.lost_state = false;
  save();
  if (file.bootstrap.founded && file.bootstrap.config->restores > 0) net::remove_path(path_ / net::kRestoreFile);
  return state;
}

void DataDirectory::load(RecoveredState& state, const core::Config& config, core::Member self) {
  // No earlier incarnation had a greater number than the start of its process.
  const std::uint64_t fresh = std::max(file.incarnation + 1, file.boots);
  const fs::path store = path_ / "store.db";
  const net::StoreOwner owner{config, self, file.group};
  if (file.incarnation == 0 && !file.starts.empty() && fs::exists(store))  // see give_up_place()
    log_("the store of its former place is kept as " + net::set_aside(store, net::SetAside::outdated, last_boot_));
  const bool lost = file.bootstrap.lost_state, is_new = file.incarnation == 0 && !fs::exists(store);
  net::RecoveredStore recovered =
      net::recover_store(store, owner, copied_, lost && !is_new ? UINT64_MAX : file.incarnation, fresh);
  if (recovered.damage.empty() && lost) {
    if (!file.membership || file.membership->tenure_of(self).since == 0)
      recovered.damage = path_.string() + ": is not the folder in which this member has been before";
    recovered.store->forget(fresh);
    recovered.state = recovered.store->load();
  }
  if (const auto whole = net::find_whole_store(store, owner, recovered.state)) {
    const bool wanted = copied_ == net::CopiedStore::use;
    if (wanted) net::take_up(whole->state, recovered);
    log_(whole->file.string() + ": was set aside, but is whole" +
         (wanted ? ": the node goes on with its state"
                 : ". If it was this node's newest state, a start with --moved takes it up again"));
  }
  if (recovered.state.snapshot != nullptr) refuse_changed_settings(path_, config, recovered.state.snapshot->state);
  if (file.starts.empty() && !net::SyncMarks(store).notices_copies())
    log_(path_.string() +
         ": its file system has no times of birth, so the node cannot tell a copy of this folder by itself");
  if (!recovered.damage.empty())
    log_(recovered.damage + "; the node has lost its memory, and gets its state from the other members");
  state.store = std::move(recovered.store);
  state.durable = std::move(recovered.state);
  state.incarnation = state.store->incarnation();
}

}  // namespace tools
