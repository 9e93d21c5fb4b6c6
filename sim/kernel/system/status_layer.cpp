#include "sim/kernel/system/status_layer.hpp"

#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>

#include <cerrno>

#include "sim/kernel/disk/disk_layer.hpp"
#include "sim/kernel/system/listings.hpp"

namespace tools::program {
namespace {

constexpr unsigned kBlock = 4096, kDiskMajor = 253, kTerminalMajor = 136;

struct ShownStatus {
  FileIdentities::Identity identity;
  bool terminal, timeless, on_disk;
  unsigned hidden_links;
};

struct RealStatus {
  FileKey key;
  mode_t mode;
};

RealStatus real_of(const struct stat& file) {
  return {key_of(file), file.st_mode};
}
RealStatus real_of(const struct statx& file) {
  return {{makedev(file.stx_dev_major, file.stx_dev_minor), file.stx_ino}, file.stx_mode};
}

void show(struct stat& file, const ShownStatus& shown) {
  file.st_dev = makedev(kDiskMajor, 0);
  file.st_ino = shown.identity.number;
  file.st_uid = file.st_gid = kUserId;
  file.st_blksize = kBlock;
  if (S_ISDIR(file.st_mode)) file.st_size = kBlock;
  file.st_blocks = (file.st_size + kBlock - 1) / kBlock * 8;
  if (shown.timeless) file.st_mtim = {shown.identity.born.ns / 1'000'000'000, 0};
  file.st_nlink -= shown.hidden_links;
  if (S_ISDIR(file.st_mode) && !shown.on_disk) file.st_nlink = 1;
  file.st_ctim = file.st_mtim;
  if (!shown.on_disk) file.st_atim = file.st_mtim;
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
  file.stx_nlink -= shown.hidden_links;
  if (S_ISDIR(file.stx_mode) && !shown.on_disk) file.stx_nlink = 1;
  file.stx_ctime = file.stx_mtime;
  if (!shown.on_disk) file.stx_atime = file.stx_mtime;
  if (shown.terminal) file.stx_mode = S_IFCHR | 0620, file.stx_rdev_major = kTerminalMajor;
}

// Landlock keeps a process from the descriptors of another command.
Answer status_by_host(const Call& call, const std::string& path) {
  const int result = call.roles().find(Role::status);
  struct stat plain {};
  struct statx extended {};
  if (call.which() != SYS_statx)
    return stat(path.c_str(), &plain) == 0 ? answer_with(call, result, plain) : Answer{-errno};
  return statx(AT_FDCWD, path.c_str(), 0, STATX_BASIC_STATS, &extended) == 0 ? answer_with(call, result, extended)
                                                                             : Answer{-errno};
}

}  // namespace

FileIdentities::Identity StatusLayer::identity_of(const std::string& real, const std::string& shown, ino_t inode,
                                                  mode_t mode) {
  if (view_.is_on_disk(real)) return identities_.of(real, inode, mode);
  const bool named = view_.is_own(real) || view_.is_shared(real);
  return {named ? static_cast<std::uint32_t>(place_of(shown)) : view_.number_of(inode), VirtualClock::kRealtimeStart};
}

// The files beside the scenario keep their times, by which Python knows that its compiled modules are current.
std::optional<Outcome> StatusLayer::read_status(const Call& call) {
  const std::string path = resolve(call, first_named(call));
  const bool shared = view_.is_shared(path);
  const int argument = first_named(call).path;
  const bool by_path = argument >= 0 && !call.thread.paths[static_cast<std::size_t>(argument)].empty();
  const std::string shown = by_path ? view_.last_used() : view_.shown(path);
  if (shared && shown == path && !ServerView::is_temporary(shown)) return MakeCall{};
  change_status(call, [this, call, path, shown, shared](auto& status) {
    const RealStatus real = real_of(status);
    const auto object = call.machine.files.find(real.key);
    const bool on_disk = view_.is_on_disk(path);
    show(status, {.identity = identity_of(path, shown, real.key.second, real.mode),
                  .terminal = object != call.machine.files.end() && object->second->kind() == "terminal",
                  .timeless = !on_disk && (!shared || S_ISDIR(real.mode)),
                  .on_disk = on_disk,
                  .hidden_links = on_disk ? call.layers().disk->hidden_links(real.key.second) : 0});
  });
  if (is_within(path, "/proc")) return status_by_host(call, path);
  return std::nullopt;
}

std::optional<Outcome> StatusLayer::read_free_space(const Call& call) {
  if (make_now(call) != 0) return CallMade{};
  struct statfs disk {};
  disk.f_type = is_within(view_.shown(resolve(call, first_named(call))), "/proc") ? PROC_SUPER_MAGIC : EXT4_SUPER_MAGIC;
  disk.f_bsize = disk.f_frsize = kBlock;
  disk.f_namelen = NAME_MAX;
  disk.f_blocks = disk.f_files = 1 << 24;
  disk.f_bfree = disk.f_bavail = disk.f_ffree = disk_.full() ? 0 : 1 << 23;
  write_value(call.thread.id, call.argument(1), disk);
  return CallMade{};
}

}  // namespace tools::program
