#include "sim/process/disk/journal.hpp"

#include <fcntl.h>

#include <algorithm>
#include <cstring>

#include "core/base/bad_input.hpp"
#include "sim/process/kernel/file.hpp"

namespace tools::program {
namespace {

constexpr off_t kSector = 512;

// To go on would show the program a disk that the scenario does not describe.
void need_real_disk(bool worked) {
  if (!worked)
    throw BadInput("bellwether: the files of a node cannot be kept or restored (" + std::string{std::strerror(errno)} +
                   "); set TMPDIR to a local file system with free space");
}

// Whatever the permissions of the file are.
Descriptor open_as_owner(const std::string& path, int mode) {
  Descriptor file{open(path.c_str(), mode | O_CLOEXEC)};
  struct stat about {};
  if (file || stat(path.c_str(), &about) != 0) return file;
  chmod(path.c_str(), S_IRUSR | S_IWUSR);
  file = Descriptor{open(path.c_str(), mode | O_CLOEXEC)};
  chmod(path.c_str(), about.st_mode);
  return file;
}

}  // namespace

void Journal::advance(core::Instant now) {
  now_ = now;
  while (!names_.empty() && names_.front().at + kWriteBack <= now) sync_names(names_.front().mark);
  while (!by_age_.empty()) {
    const auto [oldest, inode] = *by_age_.begin();
    const bool full = bytes_ > kMostBytes || files_.size() > kMostFiles;
    if (!full && files_.at(inode).changes.front().at + kWriteBack > now) break;
    sync_file(inode, oldest);
  }
}

void Journal::before_change(const std::string& path, const struct stat& file, off_t from, off_t to, bool writes) {
  if (from < 0) return;  // the kernel will refuse it
  const auto size = static_cast<std::size_t>(std::max<off_t>(std::min(to, file.st_size) - from, 0));
  if (size > kMostBytes) return sync_file(file.st_ino, changes_);
  if (!files_.contains(file.st_ino)) {
    Descriptor handle = open_as_owner(path, O_RDONLY);
    need_real_disk(static_cast<bool>(handle));
    files_[file.st_ino].handle = std::move(handle);
    by_age_[changes_ + 1] = file.st_ino;
  }
  File& dirty = files_.at(file.st_ino);
  std::string old(size, '\0');
  need_real_disk(size == 0 || pread(dirty.handle.get(), old.data(), size, from) == std::ssize(old));
  bytes_ += sizeof(Change) + size;
  dirty.changes.push_back({++changes_, now_, from, writes ? to : from, file.st_size, std::move(old)});
}

Journal::NameChange Journal::prepare(const std::string& path, const std::string& moved_from) {
  struct stat old {};
  if (lstat(path.c_str(), &old) != 0) return {path, moved_from};
  std::filesystem::create_directories(attic_);
  const std::string kept = attic_ / std::to_string(++changes_);
  // Only an empty directory can be removed or replaced.
  need_real_disk((S_ISDIR(old.st_mode) ? mkdir(kept.c_str(), old.st_mode) : link(path.c_str(), kept.c_str())) == 0);
  identities_.set(kept, identities_.of(path));
  return {path, moved_from, kept, S_ISDIR(old.st_mode) ? 0 : old.st_ino};
}

void Journal::finish(NameChange change, bool happened) {
  // To rename a file to one of its own names does nothing.
  if (happened && (change.exchanged || faccessat(AT_FDCWD, change.moved_from.c_str(), F_OK, AT_SYMLINK_NOFOLLOW) != 0))
    return names_.push_back({++changes_, now_, std::move(change)});
  std::remove(change.kept.c_str());
}

unsigned Journal::hidden_links(ino_t inode) const {
  return static_cast<unsigned>(
      std::ranges::count_if(names_, [&](const NameEntry& one) { return one.change.kept_file == inode; }));
}

void Journal::sync_file(ino_t inode, Mark until) {
  const auto found = files_.find(inode);
  if (found == files_.end()) return;
  std::deque<Change>& changes = found->second.changes;
  by_age_.erase(changes.front().mark);
  for (; !changes.empty() && changes.front().mark <= until; changes.pop_front())
    bytes_ -= sizeof(Change) + changes.front().old_bytes.size();
  if (changes.empty())
    files_.erase(found);
  else
    by_age_[changes.front().mark] = inode;
}

void Journal::sync_names(Mark until) {
  for (; !names_.empty() && names_.front().mark <= until; names_.pop_front())
    std::remove(names_.front().change.kept.c_str());
}

void Journal::sync_all(Mark until) {
  sync_names(until);
  while (!by_age_.empty() && by_age_.begin()->first <= until) sync_file(by_age_.begin()->second, until);
}

void Journal::take_back(File& file, core::Rng* tear) {
  const Descriptor writer = open_as_owner(path_in_host(file.handle), O_WRONLY);
  const std::size_t survivors = tear != nullptr ? tear->below(file.changes.size() + 1) : 0;
  for (std::size_t i = file.changes.size(); i-- > survivors;) {
    const Change& change = file.changes[i];
    off_t from = change.from;
    if (tear != nullptr && i == survivors && change.written_to > from) {
      const off_t some = from + static_cast<off_t>(tear->below(static_cast<std::uint64_t>(change.written_to - from)));
      from = std::max(from, some - some % kSector);
    }
    std::string_view old = change.old_bytes;
    old.remove_prefix(std::min(old.size(), static_cast<std::size_t>(from - change.from)));
    need_real_disk(pwrite(writer.get(), old.data(), old.size(), from) == std::ssize(old) &&
                   ftruncate(writer.get(), from > change.from ? std::max(from, change.old_size) : change.old_size) ==
                       0);
  }
}

void Journal::lose(core::Rng* tear) {
  for (const auto& [oldest, inode] : by_age_) take_back(files_.at(inode), tear);
  const std::size_t survivors = tear != nullptr ? tear->below(names_.size() + 1) : 0;
  for (; names_.size() > survivors; names_.pop_back()) {
    const NameChange& change = names_.back().change;
    std::error_code ignored;  // a name may have been changed by way of a link that is gone
    if (change.exchanged)
      renameat2(AT_FDCWD, change.path.c_str(), AT_FDCWD, change.moved_from.c_str(), RENAME_EXCHANGE);
    else if (change.moved_from.empty())
      std::filesystem::remove_all(change.path, ignored);
    else
      std::filesystem::rename(change.path, change.moved_from, ignored);
    if (!change.kept.empty()) std::filesystem::rename(change.kept, change.path, ignored);
  }
  sync_all(changes_);
}

}  // namespace tools::program
