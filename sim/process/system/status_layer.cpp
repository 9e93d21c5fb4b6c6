#include "sim/process/system/status_layer.hpp"

#include <dirent.h>
#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>

#include <cerrno>
#include <cstring>

#include "core/base/digest.hpp"

namespace tools::program {
namespace {

constexpr unsigned kBlock = 4096, kDiskMajor = 253, kTerminalMajor = 136;

struct ShownStatus {
  FileIdentities::Identity identity;
  bool terminal, timeless;
};

std::pair<ino_t, mode_t> inode_of(const struct stat& file) {
  return {file.st_ino, file.st_mode};
}
std::pair<ino_t, mode_t> inode_of(const struct statx& file) {
  return {file.stx_ino, file.stx_mode};
}

void show(struct stat& file, const ShownStatus& shown) {
  file.st_dev = makedev(kDiskMajor, 0);
  file.st_ino = shown.identity.number;
  file.st_uid = file.st_gid = kUserId;
  file.st_blksize = kBlock;
  if (S_ISDIR(file.st_mode)) file.st_size = kBlock;
  file.st_blocks = (file.st_size + kBlock - 1) / kBlock * 8;
  if (shown.timeless) file.st_mtim = {shown.identity.born.ns / 1'000'000'000, 0};
  file.st_atim = file.st_ctim = file.st_mtim;
  if (shown.terminal) file.st_mode = S_IFCHR | 0620, file.st_rdev = makedev(kTerminalMajor, 0);
}

void show(struct statx& file, const ShownStatus& shown) {
  const std::int64_t born = shown.identity.born.ns;
  file.stx_mask = STATX_BASIC_STATS | STATX_BTIME;
  file.stx_dev_major = kDiskMajor, file.stx_dev_minor = 0;
  file.stx_ino = shown.identity.number;
  file.stx_uid = file.stx_gid = kUserId;
  file.stx_blksize = kBlock;
  if (S_ISDIR(file.stx_mode)) file.stx_size = kBlock;
  file.stx_blocks = (file.stx_size + kBlock - 1) / kBlock * 8;
  file.stx_btime = {born / 1'000'000'000, static_cast<std::uint32_t>(born % 1'000'000'000), 0};
  if (shown.timeless) file.stx_mtime = file.stx_btime;
  file.stx_atime = file.stx_ctime = file.stx_mtime;
  if (shown.terminal) file.stx_mode = S_IFCHR | 0620, file.stx_rdev_major = kTerminalMajor;
}

bool is_terminal(const Call& call) {
  return call.program().on_terminal && key_of(call.program().streams.output_status()) == key_of(file_of(call).about);
}

// As in ext4, it is a hash of the name: so it stays valid while a program removes what it has listed.
off_t place_of(std::string_view name) {
  core::Hasher hasher;
  hasher.text(name);
  return static_cast<off_t>(hasher.digest().low >> 34) + 3;
}

}  // namespace

std::optional<Outcome> StatusLayer::read_status(const Call& call) {
  const std::string path = resolve(call, first_named(call));
  const bool terminal = path.starts_with("pipe:") && is_terminal(call), own = view_.is_in_directory(path);
  if (!terminal && !own && !view_.is_copy(path)) return MakeCall{};
  change_status(call, [this, path, terminal, own](auto& status) {
    const auto [inode, mode] = inode_of(status);
    show(status, {identities_.of(terminal ? "" : path, own ? inode : 0, mode), terminal, !own});
  });
  return std::nullopt;
}

std::optional<Outcome> StatusLayer::read_free_space(const Call& call) {
  if (make_now(call) != 0) return CallMade{};
  struct statfs disk {};
  disk.f_type = EXT4_SUPER_MAGIC;
  disk.f_bsize = disk.f_frsize = kBlock;
  disk.f_namelen = NAME_MAX;
  disk.f_blocks = disk.f_files = 1 << 24;
  disk.f_bfree = disk.f_bavail = disk.f_ffree = disk_.full() ? 0 : 1 << 23;
  write_value(call.thread.id, call.argument(1), disk);
  return CallMade{};
}

std::optional<Outcome> StatusLayer::list_directory(const Call& call) {
  const std::string path = resolve(call, kByDescriptor);
  const bool own = view_.is_in_directory(path);
  if ((!own && !view_.is_copy(path)) || !S_ISDIR(file_of(call).about.st_mode)) return std::nullopt;
  std::set<std::pair<off_t, std::string>> names{{1, "."}, {2, ".."}};
  std::error_code removed;
  for (const auto& entry : std::filesystem::directory_iterator{path, removed})
    names.emplace(place_of(entry.path().filename().native()), entry.path().filename());

  const int file = file_of(call).file.get();
  off_t done = lseek(file, 0, SEEK_CUR);
  std::string bytes;
  for (auto next = names.lower_bound({done + 1, ""}); next != names.end(); ++next) {
    const std::string whole = path + "/" + next->second;
    struct stat about {};
    lstat(whole.c_str(), &about);
    const auto size = static_cast<unsigned short>((offsetof(dirent64, d_name) + next->second.size() + 8) / 8 * 8);
    if (bytes.size() + size > static_cast<unsigned>(call.number(2))) {
      if (bytes.empty()) return Answer{-EINVAL};
      break;
    }
    dirent64 entry{identities_.of(whole, own ? about.st_ino : 0, about.st_mode).number,
                   done = next->first,
                   size,
                   static_cast<unsigned char>(IFTODT(about.st_mode)),
                   {}};
    next->second.copy(entry.d_name, NAME_MAX);
    bytes.append(reinterpret_cast<const char*>(&entry), size);
  }
  lseek(file, done, SEEK_SET);
  return Answer{write_memory(call.thread.id, call.argument(1), bytes.data(), bytes.size()) ? std::ssize(bytes)
                                                                                           : -EFAULT};
}

}  // namespace tools::program
