#include "sim/kernel/disk/unsynced_names.hpp"

#include <set>

#include "sim/kernel/disk/real_file.hpp"

namespace tools::program {
namespace {

struct stat status_at(const std::string& path) {
  struct stat about {};
  if (!path.empty()) lstat(path.c_str(), &about);
  return about;
}

ino_t directory_of(const std::string& path) {
  return status_at(path.substr(0, path.rfind('/'))).st_ino;
}

void take_back(const NameChange& name) {
  std::error_code ignored;  // a program can take away the permission
  if (name.exchanged)
    renameat2(AT_FDCWD, name.path.c_str(), AT_FDCWD, name.moved_from.c_str(), RENAME_EXCHANGE);
  else if (name.moved_from.empty())
    std::filesystem::remove_all(name.path, ignored);
  else
    std::filesystem::rename(name.path, name.moved_from, ignored);
  if (!name.kept.empty()) std::filesystem::rename(name.kept, name.path, ignored);
}

}  // namespace

NameChange UnsyncedNames::prepare(const std::string& path, const std::string& moved_from) {
  const struct stat old = status_at(path);
  if (old.st_ino == 0) return {path, moved_from};
  std::filesystem::create_directories(attic_);
  const std::string kept = attic_ / std::to_string(++kept_);
  // Only an empty directory can be removed or replaced.
  need_real_disk((S_ISDIR(old.st_mode) ? mkdir(kept.c_str(), old.st_mode) : link(path.c_str(), kept.c_str())) == 0);
  identities_.set(kept, identities_.of(path));
  return {path, moved_from, kept, S_ISDIR(old.st_mode) ? 0 : old.st_ino};
}

void UnsyncedNames::finish(NameChange name, bool happened, Mark mark, core::Instant now) {
  const struct stat file = status_at(name.path), other = status_at(name.moved_from);
  if (!happened || (other.st_ino != 0 && !name.exchanged)) {  // to rename a file to one of its own names does nothing
    std::remove(name.kept.c_str());
    return;
  }
  Change::Kind kind = Change::Kind::rename;
  if (name.moved_from.empty()) kind = name.kept.empty() ? Change::Kind::create : Change::Kind::remove;
  const bool is_new = kind == Change::Kind::create && file.st_nlink == 1;
  const std::array involved{file.st_ino, other.st_ino, name.kept_file, directory_of(name.path),
                            directory_of(name.moved_from)};
  entries_.push_back({{kind, mark, now}, std::move(name), is_new ? file.st_ino : 0, involved});
}

unsigned UnsyncedNames::hidden_links(ino_t inode) const {
  return static_cast<unsigned>(
      std::ranges::count_if(entries_, [&](const Entry& one) { return one.name.kept_file == inode; }));
}

bool UnsyncedNames::is_new(ino_t inode) const {
  return std::ranges::find(entries_, inode, &Entry::created) != entries_.end();
}

bool UnsyncedNames::involves(ino_t inode) const {
  return std::ranges::any_of(entries_, [&](const Entry& one) { return std::ranges::count(one.involved, inode) > 0; });
}

std::vector<Mark> UnsyncedNames::marks() const {
  std::vector<Mark> all(entries_.size());
  std::ranges::transform(entries_, all.begin(), [](const Entry& one) { return one.change.mark; });
  return all;
}

void UnsyncedNames::sync(Mark until) {
  for (; !entries_.empty() && entries_.front().change.mark <= until; entries_.pop_front())
    if (const std::string& kept = entries_.front().name.kept; !kept.empty()) std::remove(kept.c_str());
}

std::vector<Loss> UnsyncedNames::lose() {
  std::vector<Loss> losses;
  std::set<std::string> told;  // the last change of a name stands for all
  for (; !entries_.empty(); entries_.pop_back()) {
    const Entry& one = entries_.back();
    take_back(one.name);
    if (told.insert(one.name.path).second)
      losses.push_back({one.change, one.change, one.name.path, one.name.moved_from});
    told.insert(one.name.moved_from);
  }
  std::erase_if(
      losses, [](const Loss& one) { return one.last.kind == Change::Kind::remove && status_at(one.path).st_ino == 0; });
  return losses;
}

}  // namespace tools::program
