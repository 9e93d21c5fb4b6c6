#include "sim/process/disk/node_directory.hpp"

#include <fstream>
#include <set>

#include "core/base/bad_input.hpp"
#include "sim/process/tracee/virtual_clock.hpp"
#include "sim/scenario/start_date.hpp"

namespace tools::program {

namespace fs = std::filesystem;

NodeDirectory::NodeDirectory(const sim::Scenario& scenario, const fs::path& path, fs::path hidden,
                             sim::NamedTexts files, core::Rng random)
    : path_{path},
      hidden_{std::move(hidden)},
      files_{std::move(files)},
      random_{random},
      date_{sim::start_date(scenario).value_or(VirtualClock::kRealtimeStart)},
      rolls_back_{has_disk_fault(scenario, sim::DiskFault::What::rollback)},
      identities_{path} {
  if (can_lose_writes(scenario)) journal_.emplace(hidden_ / "attic", identities_);
}

void NodeDirectory::on_start(bool emptied, core::Instant now) try {
  const bool goes_back = fs::exists(hidden_ / "old");
  if ((goes_back || emptied) && journal_) journal_->sync_all(journal_->mark());
  if (goes_back) fs::remove_all(path_), fs::rename(hidden_ / "old", path_);
  if (emptied) fs::remove_all(path_);
  if (!fs::exists(path_)) make_new(now);
  if (rolls_back_) copy(path_, hidden_ / "before-start");
  up_ = true;
} catch (const fs::filesystem_error& error) {
  throw BadInput("bellwether: the directory of a node cannot be prepared: " +
                 error.path1().lexically_relative(path_).string() + ": " + error.code().message());
}

void NodeDirectory::make_new(core::Instant now) {
  fs::create_directories(path_);
  for (const auto& [name, text] : files_) {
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

void NodeDirectory::on_crash(sim::Disk::OnCrash writes, core::Instant now) {
  up_ = false;
  if (!journal_ || writes == sim::Disk::OnCrash::kill) return;
  journal_->advance(now);
  journal_->lose(writes == sim::Disk::OnCrash::torn_write ? &random_ : nullptr);
}

void NodeDirectory::keep_old_copy() {
  copy(up_ ? path_ : hidden_ / "before-start", hidden_ / "old");
}

// As the snapshot of a volume: nothing shows that it is a copy.
void NodeDirectory::copy(const fs::path& from, const fs::path& to) {
  fs::remove_all(to);
  fs::create_directories(to.parent_path());
  const fs::file_status kind = fs::symlink_status(from);
  if (fs::is_directory(kind)) {
    fs::create_directory(to, from);
    for (const fs::path& entry : fs::directory_iterator{from}) copy(entry, to / entry.filename());
  } else if (fs::is_regular_file(kind) || fs::is_symlink(kind)) {
    fs::copy(from, to, fs::copy_options::copy_symlinks);
  } else {
    return;
  }
  if (!fs::is_symlink(kind)) fs::last_write_time(to, fs::last_write_time(from));
  identities_.set(to, identities_.of(from));
}

}  // namespace tools::program
