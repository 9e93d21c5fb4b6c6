#include "sim/kernel/disk/journal.hpp"

#include <algorithm>

namespace tools::program {

void Journal::change_file(ino_t inode, const auto& step) {
  const auto found = files_.find(inode);
  if (found == files_.end()) return;
  memory_ -= found->second.memory();
  step(found->second);
  memory_ += found->second.memory();
  if (found->second.empty()) files_.erase(found);
}

void Journal::advance(core::Instant now) {
  now_ = now;
  const auto is_full = [&] {
    return memory_ + (by_age_.size() * sizeof(Entry)) > kMostBytes || files_.size() > kMostFiles;
  };
  for (; !by_age_.empty() && (by_age_.front().change.at + kWriteBack <= now || is_full()); by_age_.pop_front()) {
    const Entry& oldest = by_age_.front();
    commit(oldest.change.mark);
    change_file(oldest.inode, [&](UnsyncedFile& file) { file.sync(oldest.range.whole_blocks(), oldest.change.mark); });
  }
  if (!is_full()) return;
  files_.clear();  // only blocks whose sync has failed are left
  memory_ = 0;
}

// --- Changes.

void Journal::before_change(Change::Kind kind, const std::string& path, const struct stat& file, ByteRange range) {
  const ByteRange old = range.within({0, file.st_size});
  if (old.size() > off_t{kMostBytes}) return forget(file.st_ino);
  if (kind == Change::Kind::resize) range = old.empty() ? ByteRange{0, 0} : old;
  find_mapped_writes(file.st_ino, range);
  if (Watched* const mapped = watched(file.st_ino)) mapped->copy.skip(range);
  if (!files_.contains(file.st_ino)) files_.try_emplace(file.st_ino, RealFile{path}, changes_);
  add({{kind, ++changes_, now_}, file.st_ino, range}, files_.at(file.st_ino).file().read(old), file.st_size);
}

void Journal::add(const Entry& entry, std::string_view old, off_t old_size) {
  change_file(entry.inode, [&](UnsyncedFile& file) { file.add(entry.change, entry.range, old, old_size); });
  by_age_.push_back(entry);
  if (entry.change.kind == Change::Kind::resize) resizes_.push_back(entry);
}

void Journal::finish(NameChange name, bool happened) {
  names_.finish(std::move(name), happened, ++changes_, now_);
  by_age_.push_back({{Change::Kind::create, changes_, now_}, 0, {}});
}

// --- Mappings.

Journal::Watched* Journal::watched(ino_t inode) {
  const auto found = std::ranges::find(mapped_, inode, &Watched::inode);
  return found == mapped_.end() ? nullptr : &*found;
}

void Journal::watch(const std::string& path, ino_t inode) {
  if (watched(inode) != nullptr) return;
  mapped_.push_back({MappedFile{RealFile{path}}, inode, now_});
  find_mapped_writes(inode, {0, 0});
}

void Journal::find_mapped_writes() {
  for (auto next = mapped_.begin(); next != mapped_.end();) find_mapped_writes((next++)->inode, {});
}

void Journal::find_mapped_writes(ino_t inode, ByteRange range) {
  Watched* const mapped = watched(inode);
  if (mapped == nullptr) return;
  std::size_t room = kMostMappedBytes;
  for (const Watched& other : mapped_) room -= &other != mapped ? other.copy.memory() : 0;
  const auto on_write = [&](ByteRange written, std::string_view old) {
    if (!files_.contains(inode)) files_.try_emplace(inode, mapped->copy.file().reopened(O_RDONLY), changes_);
    add({{Change::Kind::mapped_write, ++changes_, mapped->compared}, inode, written}, old, kLargestFile);
  };
  if (mapped_.size() > kMostFiles || !mapped->copy.compare(range.whole_blocks(), room, on_write)) {
    unwatched_.push_back(mapped->copy.file().path());
    mapped_.remove_if([&](const Watched& one) { return one.inode == inode; });
    forget(inode);
  } else if (range.size() == kLargestFile) {
    mapped->compared = now_;
  }
}

void Journal::watch_only(const std::set<ino_t>& inodes) {
  mapped_.remove_if([&](const Watched& one) { return !inodes.contains(one.inode); });
}

// --- Syncs.

void Journal::commit(Mark until) {
  names_.sync(until);
  for (; !resizes_.empty() && resizes_.front().change.mark <= until; resizes_.pop_front())
    if (is_ext4_) change_file(resizes_.front().inode, [&](UnsyncedFile& file) { file.sync_resizes(until); });
}

void Journal::sync_file(ino_t inode, ByteRange range, bool only_data, Mark until) {
  bool resized = false;
  change_file(inode, [&](UnsyncedFile& file) { resized = file.sync(is_ext4_ ? range.whole_blocks() : range, until); });
  if (is_ext4_ && (resized || (only_data ? names_.is_new(inode) : names_.involves(inode)))) commit(until);
}

void Journal::sync_directory(ino_t inode, Mark until) {
  if (!is_ext4_ || names_.involves(inode)) commit(until);
}

void Journal::sync_all(Mark until) {
  commit(until);
  for (auto next = files_.begin(); next != files_.end();)
    change_file((next++)->first, [&](UnsyncedFile& file) { file.sync({}, until); });
}

std::optional<Loss> Journal::fail_sync(ino_t inode, ByteRange range, Mark until) {
  std::optional<Loss> loss;
  change_file(inode, [&](UnsyncedFile& file) { loss = file.fail(range, until); });
  return loss;
}

void Journal::forget(ino_t inode) {
  if (const auto file = files_.extract(inode)) memory_ -= file.mapped().memory();
  if (Watched* const mapped = watched(inode)) mapped->copy.skip({});
}

void Journal::clear() {
  commit(changes_);
  files_.clear();
  by_age_.clear();
  mapped_.clear();
  memory_ = 0;
}

std::vector<Loss> Journal::lose(std::optional<Tear> tear) {
  Mark sizes_before = kNoMark;
  if (tear) {
    std::vector<Mark> metadata = names_.marks();
    for (const Entry& one : resizes_) metadata.push_back(one.change.mark);
    const Mark first_lost = tear->first_lost(std::move(metadata));
    commit(first_lost - 1);
    if (is_ext4_) sizes_before = first_lost;
  }
  std::vector<Loss> losses;
  for (auto& [inode, file] : files_) {
    std::optional<UnsyncedFile::Survivors> survivors;
    if (tear) survivors = {tear->of(0).of(file.since()), sizes_before, is_ext4_};
    const bool has_name = file.file().status().st_nlink > names_.hidden_links(inode);
    if (std::optional<Loss> loss = file.lose(survivors); loss && has_name) losses.push_back(std::move(*loss));
  }
  files_.clear();
  for (Loss& one : names_.lose()) losses.push_back(std::move(one));
  clear();
  std::ranges::sort(losses, std::greater{}, [](const Loss& one) { return std::pair{one.last.at, one.last.mark}; });
  return losses;
}

}  // namespace tools::program
