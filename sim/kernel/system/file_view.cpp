#include "sim/kernel/system/file_view.hpp"

#include <fcntl.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>

#include "core/base/digest.hpp"
#include "sim/kernel/disk/disk_layer.hpp"
#include "sim/kernel/system/path_walk.hpp"

namespace tools::program {
namespace {

namespace fs = std::filesystem;

// Of a real directory that a node renames, or whose attributes it changes.
constexpr std::size_t kMostFilesInTree = 1'000;
constexpr std::uintmax_t kMostBytesInTree = 256 << 20;

bool removes(const Call& call) {
  return call.thread.row->steps.disk == &DiskLayer::remove;
}

bool removes_directory(const Call& call) {
  return call.which() == SYS_rmdir || (call.which() == SYS_unlinkat && (call.number(2) & AT_REMOVEDIR) != 0);
}

std::uintmax_t size_of(const FileView::Entry& entry) {
  std::error_code unreadable;
  const std::uintmax_t size = S_ISREG(entry.mode) ? fs::file_size(entry.real, unreadable) : 0;
  return unreadable ? 0 : size;
}

}  // namespace

FileView::FileView(NodeDirectory& node) : node_{node}, run_{parent_of(node.path())} {}

FileView::Entry FileView::entry_at(const std::string& real) {
  struct stat about {};
  if (lstat(real.c_str(), &about) != 0) return {real};
  std::error_code removed;
  return {real, about.st_mode, S_ISLNK(about.st_mode) ? fs::read_symlink(real, removed).native() : ""};
}

const FileView::Entry& FileView::shared_entry(const std::string& path) {
  const auto [known, fresh] = shared_.try_emplace(path);
  if (fresh) known->second = entry_at(path);
  return known->second;
}

bool FileView::has_used_file_in(const std::string& real) const {
  return std::ranges::any_of(shared_, [&](const auto& one) {
    return S_ISREG(one.second.mode) && one.first.rfind('/') == real.size() && one.first.starts_with(real);
  });
}

void FileView::add_names(const std::string& real, Names& names) {
  std::error_code missing;
  for (const auto& entry : fs::directory_iterator{real, missing}) names.insert(entry.path().filename());
}

void FileView::hide_other_runs(const std::string& real, Names& names) const {
  if (real == parent_of(run_))
    std::erase_if(names, [](const std::string& name) { return name.starts_with("bellwether-"); });
}

long FileView::make_private(const Call& call, const std::string& shown, Entry& entry) {
  const bool opens = open_flags(call) != 0;
  if (entry.mode != 0 && call.thread.row->steps.disk == &DiskLayer::create && call.roles().find(Role::changed_link) < 0)
    return -EEXIST;
  if (entry.real == directory() && call.roles().find(Role::name) >= 0) return -EBUSY;
  if (is_in_directory(entry.real)) return 0;
  if (is_within(entry.real, copies())) {
    tell_of_copy(call, real_name(shown), {});  // it may lie in a directory that the node has removed and made again
    return 0;
  }
  if ((open_flags(call) & O_TMPFILE) == O_TMPFILE) return -EOPNOTSUPP;  // programs then take a name
  if (const std::optional<long> result = change_special(call, shown, entry)) return *result;
  if (opens && (S_ISCHR(entry.mode) || S_ISDIR(entry.mode))) return 0;
  if (entry.mode == 0 && removes(call)) return -ENOENT;
  const std::string path = real_name(shown);
  if (!S_ISDIR(entry.mode))
    copy(call, path, entry);
  else if (const long failed = make_directory_private(call, shown, entry); failed != 0)
    return failed;
  tell_of_copy(call, path, entry);
  entry = entry_at(copies() + path);
  return 0;
}

// With all that the node sees in it.
long FileView::make_directory_private(const Call& call, const std::string& shown, const Entry& entry) {
  if (removes(call) && !removes_directory(call)) return -EISDIR;
  Tree tree;
  const bool fits = !is_within(run_, entry.real) && collect(call, shown, entry, tree);
  if (removes(call) && (!fits || tree.size() > 1)) return -ENOTEMPTY;
  std::uintmax_t bytes = 0;
  for (const auto& [path, one] : tree) bytes += size_of(one);
  if (!fits || bytes > kMostBytesInTree) {
    call.warn(
        "cannot rename the real directory " + name_of(entry.real) +
        " or change its attributes, since it is too large to copy; use a smaller one, or one that the node makes");
    return -EROFS;
  }
  // A directory comes after its contents, since it may be read-only.
  for (auto one = tree.rbegin(); one != tree.rend(); ++one)
    if (!is_within(one->second.real, copies())) copy(call, one->first, one->second);
  return 0;
}

// False: there are too many.
bool FileView::collect(const Call& call, const std::string& shown, const Entry& entry, Tree& tree) {
  const std::string path = real_name(shown);
  tree.emplace(path, entry);
  if (tree.size() > kMostFilesInTree) return false;
  if (!S_ISDIR(entry.mode) || is_within(entry.real, copies())) return true;
  Names names;
  add_names(path, names);
  add_names(copies() + path, names);
  return std::ranges::all_of(names, [&](const std::string& name) {
    const Entry inner = find(call, joined(shown, name));
    return inner.mode == 0 || collect(call, joined(shown, name), inner, tree);
  });
}

// Of a directory, only that itself.
void FileView::copy(const Call& call, const std::string& path, const Entry& entry) {
  const std::string own = copies() + path;
  copies_in(parent_of(path));
  std::error_code ignored;  // the call will fail
  if (S_ISREG(entry.mode) || S_ISLNK(entry.mode)) {
    fs::copy(entry.real, own, fs::copy_options::copy_symlinks, ignored);
  } else if (S_ISDIR(entry.mode)) {
    fs::permissions(copies_in(path), static_cast<fs::perms>(entry.mode & ALLPERMS), ignored);
  } else if (S_ISFIFO(entry.mode) || S_ISSOCK(entry.mode)) {
    mknod(own.c_str(), entry.mode, 0);
  }
  node_.copies().add(path);
  node_.on_created(own, call.machine.clock.date());
  note_file(call, own);
}

// The node may have read the original before, unseen. So it is named also if this call is about to replace it.
void FileView::tell_of_copy(const Call& call, const std::string& path, const Entry& original) {
  constexpr int kMostOriginals = 3;
  if (removes(call) || !is_on_disk(copies() + path) || !is_expected_for_real(path)) return;
  // What a runtime puts into /tmp must not take the place of a log elsewhere.
  if (!std::exchange(parent_of(path) == "/tmp" ? has_told_of_tmp_ : has_told_of_others_, true))
    call.warn("writes in " + (is_own(path) ? node_.relative(parent_of(path)) : parent_of(path)) +
              ", but such files are on its simulated disk, and not on the real machine; --store DIR keeps them in "
              "outside/NODE");
  if (size_of(original) > 0 && ++told_originals_ <= kMostOriginals)
    call.warn("starts with the contents of the real file " + path +
              ", and changes only its own copy; remove that file if an earlier run has left it");
}

std::string FileView::copies_in(const std::string& real) {
  std::error_code ignored;  // the call will fail
  fs::create_directories(copies() + real, ignored);
  return copies() + real;
}

std::string FileView::name_of(const std::string& real) {
  const std::string name = is_in_directory(real) ? real : shown(real);
  return is_own(name) ? node_.relative(name) : name;
}

std::uint32_t FileView::number_of(ino_t real) {
  constexpr std::uint32_t kFirst = 10'000;
  return numbers_.try_emplace(real, kFirst + numbers_.size()).first->second;
}

bool FileView::is_shared(const std::string& real) const {
  return real.starts_with('/') && !is_own(real) && !real.starts_with("/memfd:") && !is_within(real, "/proc");
}

std::uint64_t FileView::unique() const {
  core::Hasher hasher;
  hasher.text(directory());
  return hasher.digest().low;
}

}  // namespace tools::program
