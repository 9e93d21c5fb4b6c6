#include "sim/kernel/disk/node_directory.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <array>
#include <fstream>
#include <set>

#include "core/base/bad_input.hpp"
#include "sim/kernel/tracee/virtual_clock.hpp"
#include "sim/scenario/start_date.hpp"

namespace tools::program {

namespace fs = std::filesystem;

namespace {

// Also that of a symbolic link, which std::filesystem would follow. The access time is left out: copying changes that
// of the original, so a second copy would differ from the first.
void copy_modification_time(const fs::path& from, const fs::path& to) {
  constexpr timespec kUnchanged{0, UTIME_OMIT};
  struct stat original {};
  if (lstat(from.c_str(), &original) != 0 ||
      utimensat(AT_FDCWD, to.c_str(), std::array{kUnchanged, original.st_mtim}.data(), AT_SYMLINK_NOFOLLOW) != 0)
    throw fs::filesystem_error{"cannot copy the time", from, to, {errno, std::generic_category()}};
}

}  // namespace

NodeDirectory::NodeDirectory(const sim::Scenario& scenario, const fs::path& path, fs::path hidden, FirstFiles files,
                             core::Rng random)
    : path_{path},
      hidden_{std::move(hidden)},
      files_{std::move(files)},
      random_{random},
      date_{sim::start_date(scenario).value_or(VirtualClock::kRealtimeStart)},
      has_servers_{scenario.servers != nullptr},
      rolls_back_{has_disk_fault(scenario, sim::DiskFault::What::rollback)},
      fills_up_{has_disk_fault(scenario, sim::DiskFault::What::full)},
      identities_{path} {
  if (has_servers_) fs::create_directories(hidden_);
  if (can_lose_writes(scenario) || has_disk_fault(scenario, sim::DiskFault::What::io_error))
    journal_.emplace(scenario.disk_model, UnsyncedNames{hidden_ / "attic", identities_});
}

void NodeDirectory::on_start(bool emptied, core::Instant now, const DiskImage* image) try {
  const bool goes_back = fs::exists(hidden_ / "old");
  emptied = emptied || (goes_back ? old_needs_setup_ : needs_setup_);
  if (goes_back || emptied) {
    needs_setup_ = false;
    if (journal_) journal_->clear();
    allocated_.clear();
    fs::remove_all(path_);
    fs::remove_all(copies_.root());
    copies_ = emptied ? PrivateCopies{copies_.root()} : old_copies_;
    if (!emptied) fs::rename(hidden_ / "old/node", path_);
    if (!emptied && fs::exists(hidden_ / "old/root")) fs::rename(hidden_ / "old/root", copies_.root());
    fs::remove_all(hidden_ / "old");
    copies_.lose_memory();
  }
  if (image != nullptr) restore(*image);
  if (!fs::exists(path_)) make_new(now);
  if (has_servers_) copies_.prepare();
  if (rolls_back_) {
    save(hidden_ / "before-start");
    copies_before_start_ = copies_;
    needed_setup_at_start_ = needs_setup_;
  }
  up_ = true;
} catch (const fs::filesystem_error& error) {
  throw BadInput("bellwether: the directory of a node cannot be prepared: " +
                 error.path1().lexically_relative(path_).string() + ": " + error.code().message());
}

void NodeDirectory::make_new(core::Instant now) {
  fs::create_directories(path_);
  needs_setup_ = files_.needs_setup;
  for (const auto& [name, source] : files_.copied) {
    const fs::path file = path_ / name;
    fs::create_directories(fs::is_directory(source) ? file : file.parent_path());
    if (fs::is_directory(source)) continue;
    fs::copy_file(source, file, fs::copy_options::overwrite_existing);
    fs::permissions(file, fs::status(source).permissions() & fs::perms::owner_exec);
    fs::permissions(file, fs::perms::owner_read | fs::perms::owner_write, fs::perm_options::add);
  }
  for (const auto& [name, text] : files_.written) {
    const fs::path file = path_ / name;
    fs::create_directories(file.parent_path());
    if (!(std::ofstream{file} << text << std::flush))
      throw fs::filesystem_error("", file, {errno, std::generic_category()});
    fs::permissions(file,
                    text.starts_with("#!") ? fs::perms::owner_all : fs::perms::owner_read | fs::perms::owner_write);
  }
  std::set<fs::path> all{fs::recursive_directory_iterator{path_}, {}};
  all.insert(path_);
  for (const fs::path& one : all) {
    if (fs::is_directory(one)) fs::permissions(one, fs::perms{0755});
    identities_.on_created(one, date_ + (now - core::Instant{}));
  }
}

std::vector<Loss> NodeDirectory::on_crash(sim::Disk::OnCrash writes, bool power_off, core::Instant now) {
  up_ = false;
  if (power_off) {
    boot_ = {boot_.number + 1, std::nullopt};
    copies_.lose_memory();
  }
  if (!journal_) return {};
  journal_->find_mapped_writes();
  journal_->watch_only({});
  journal_->advance(now);
  if (writes == sim::Disk::OnCrash::kill) return {};
  allocated_.clear();
  return journal_->lose(writes == sim::Disk::OnCrash::torn_write ? std::optional{Tear{random_.next()}} : std::nullopt);
}

ByteRanges* NodeDirectory::allocated(const struct stat& file) {
  if (!fills_up_) return nullptr;
  const auto [known, fresh] = allocated_.try_emplace(file.st_ino);
  if (fresh) known->second.add({0, file.st_size});
  return &known->second;
}

void NodeDirectory::on_created(const std::string& path, core::Duration date) {
  identities_.on_created(path, date);
  if (struct stat file{}; fills_up_ && lstat(path.c_str(), &file) == 0) allocated_.erase(file.st_ino);
}

void NodeDirectory::keep_old_copy() {
  up_ ? save(hidden_ / "old") : copy(hidden_ / "before-start", hidden_ / "old", identities_);
  old_copies_ = up_ ? copies_ : copies_before_start_;
  old_needs_setup_ = up_ ? needs_setup_ : needed_setup_at_start_;
}

void NodeDirectory::end_setup() {
  needs_setup_ = false;
  if (journal_) journal_->clear();
}

DiskImage NodeDirectory::image() {
  times_->apply();
  return {path_, copies_, identities_, times_};
}

void NodeDirectory::restore(const DiskImage& image) {
  copy(image.directory, path_, image.identities);
  copy(image.copies.root(), copies_.root(), image.identities);
  copies_.continue_from(image.copies);
  identities_.continue_from(image.identities);
  times_->continue_from(*image.times);
  needs_setup_ = true;  // it still takes its time
}

void NodeDirectory::save(const fs::path& to) {
  copy(path_, to / "node", identities_);
  copy(copies_.root(), to / "root", identities_);
}

// As the snapshot of a volume: nothing shows that it is a copy.
void NodeDirectory::copy(const fs::path& from, const fs::path& to, const FileIdentities& known) {
  fs::remove_all(to);
  fs::create_directories(to.parent_path());
  const fs::file_status kind = fs::symlink_status(from);
  if (fs::is_directory(kind)) {
    fs::create_directory(to, from);
    for (const fs::path& entry : fs::directory_iterator{from}) copy(entry, to / entry.filename(), known);
    fs::permissions(to, kind.permissions());  // whatever the umask
  } else if (fs::is_regular_file(kind) || fs::is_symlink(kind)) {
    fs::copy(from, to, fs::copy_options::copy_symlinks);
  } else {
    return;
  }
  copy_modification_time(from, to);
  identities_.set(to, known.of(from));
}

}  // namespace tools::program
