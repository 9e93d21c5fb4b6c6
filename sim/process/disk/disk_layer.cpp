#include "sim/process/disk/disk_layer.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <cerrno>

namespace tools::program {
namespace {

constexpr long kOpenWithStruct = 437;  // SYS_openat2, which older headers lack

std::string path_in_host(const Descriptor& file) {
  return "/proc/self/fd/" + std::to_string(file.get());
}

// Which bytes of its file a call writes.
std::pair<off_t, off_t> written_range(const Call& call, int flags) {
  const auto& [file, about] = file_of(call);
  const auto number = [&](int index) { return static_cast<off_t>(call.argument(index)); };
  const bool placed =
      (call.which() == SYS_pwrite64 || call.which() == SYS_pwritev || call.which() == SYS_pwritev2) && number(3) != -1;
  off_t from = about.st_size;
  if ((flags & O_APPEND) == 0) from = placed ? number(3) : lseek(file.get(), 0, SEEK_CUR);
  return {from, from + static_cast<off_t>(size_of(memory_of(call)))};
}

}  // namespace

std::vector<long> DiskLayer::numbers() const {
  return {SYS_write,     SYS_writev,    SYS_pwrite64,        SYS_pwritev,   SYS_pwritev2,   SYS_sendfile,
          SYS_ftruncate, SYS_truncate,  SYS_fallocate,       SYS_open,      SYS_openat,     SYS_creat,
          SYS_mkdir,     SYS_mkdirat,   SYS_mknod,           SYS_mknodat,   SYS_symlink,    SYS_symlinkat,
          SYS_link,      SYS_linkat,    SYS_unlink,          SYS_unlinkat,  SYS_rmdir,      SYS_rename,
          SYS_renameat,  SYS_renameat2, SYS_fsync,           SYS_fdatasync, SYS_sync,       SYS_syncfs,
          SYS_mmap,      SYS_splice,    SYS_copy_file_range, SYS_io_setup,  kOpenWithStruct};
}

std::optional<Outcome> DiskLayer::on_call(const Call& call) {
  switch (call.which()) {
    case SYS_truncate:
      return resize(call, resolve(call, kByPath), static_cast<off_t>(call.argument(1)));
    case SYS_open:
      return open(call, kByPath, call.number(1));
    case SYS_openat:
      return open(call, kByBoth, call.number(2));
    case SYS_creat:
      return open(call, kByPath, O_WRONLY | O_CREAT | O_TRUNC);
    case SYS_mkdir:
    case SYS_mknod:
      return create(call, resolve(call, kByPath), true);
    case SYS_mkdirat:
    case SYS_mknodat:
      return create(call, resolve(call, kByBoth), true);
    case SYS_symlink:
    case SYS_link:
      return create(call, resolve(call, {-1, 1}), call.which() == SYS_symlink);
    case SYS_symlinkat:
      return create(call, resolve(call, {1, 2}), true);
    case SYS_linkat:
      return create(call, resolve(call, {2, 3}), false);
    case SYS_unlink:
    case SYS_rmdir:
      return change_name(call, resolve(call, kByPath)), std::nullopt;
    case SYS_unlinkat:
      return change_name(call, resolve(call, kByBoth)), std::nullopt;
    case SYS_rename:
      return rename(call, kByPath, {-1, 1});
    case SYS_renameat:
    case SYS_renameat2:
      return rename(call, kByBoth, {2, 3});
    case SYS_fsync:
    case SYS_fdatasync:
    case SYS_sync:
    case SYS_syncfs:
      return sync(call);
    case SYS_mmap:
      return check_mapping(call), std::nullopt;
    case SYS_splice:  // programs fall back to plain calls
    case SYS_sendfile:
      return Answer{-EINVAL};
    case SYS_copy_file_range:
    case SYS_io_setup:
    case kOpenWithStruct:
      return refuse(call);
    default:
      return write(call);
  }
}

Journal* DiskLayer::journal() {
  Journal* const own = directory_.journal();
  if (own != nullptr) own->advance(timeline_.now());
  return own;
}

// --- Contents.

std::optional<Outcome> DiskLayer::write(const Call& call) {
  const auto& [file, about] = file_of(call);
  if (!S_ISREG(about.st_mode) || !has(resolve(call, kByDescriptor))) return std::nullopt;
  if (call.which() == SYS_ftruncate) return resize(call, path_in_host(file), static_cast<off_t>(call.argument(1)));
  if (disk_.full()) return Answer{-ENOSPC};
  if (call.which() == SYS_fallocate) {
    if ((call.number(1) & ~FALLOC_FL_KEEP_SIZE) != 0) return Answer{-EOPNOTSUPP};
    return resize(call, path_in_host(file), about.st_size);
  }
  const int flags = fcntl(file.get(), F_GETFL);
  const bool syncs =
      (flags & O_DSYNC) != 0 || (call.which() == SYS_pwritev2 && (call.number(5) & (RWF_DSYNC | RWF_SYNC)) != 0);
  if (syncs)
    return wait_for_disk(call, Resume::make_call, [this, inode = about.st_ino] {
      if (Journal* const own = journal()) own->sync_file(inode, own->mark());
    });
  if (Journal* const own = journal()) {
    const auto [from, to] = written_range(call, flags);
    own->before_change(path_in_host(file), about, from, to, true);
  }
  return std::nullopt;
}

// `path`: in the node's directory, or path_in_host() of a file there.
std::optional<Outcome> DiskLayer::resize(const Call& call, const std::string& path, off_t size) {
  struct stat about {};
  Journal* const own = call.which() != SYS_truncate || has(path) ? journal() : nullptr;
  if (own != nullptr && stat(path.c_str(), &about) == 0 && S_ISREG(about.st_mode))
    own->before_change(path, about, size, about.st_size, false);
  return std::nullopt;
}

void DiskLayer::check_mapping(const Call& call) {
  if (journal() == nullptr || (call.number(3) & MAP_SHARED) == 0 || (call.number(2) & PROT_WRITE) == 0) return;
  const std::string path = resolve(call, {4, -1});
  if (has(path) && !path.ends_with("-shm"))  // SQLite rebuilds that one
    call.machine.warn("writes " + path.substr(directory_.path().size() + 1) +
                      " through mmap; such writes are never lost here, so turn that off if you test durability");
}

// --- Names.

std::optional<Outcome> DiskLayer::open(const Call& call, Named named, int flags) {
  if ((flags & O_TMPFILE) == O_TMPFILE) return Answer{-EOPNOTSUPP};
  if ((flags & (O_CREAT | O_TRUNC)) == 0) return std::nullopt;
  const std::string path = resolve(call, named);
  if ((flags & O_TRUNC) != 0 && has(path)) resize(call, path, 0);
  return (flags & O_CREAT) != 0 ? create(call, path, true) : std::nullopt;
}

std::optional<Outcome> DiskLayer::create(const Call& call, const std::string& path, bool new_file) {
  struct stat existing {};
  if (!has(path) || lstat(path.c_str(), &existing) == 0) return std::nullopt;
  if (disk_.full()) return Answer{-ENOSPC};
  change_name(call, path);
  if (new_file)
    after_call(call, [this, path, &clock = call.machine.clock](long result) {
      if (result >= 0)
        directory_.identities().on_created(path, clock.now() - core::Instant{} + clock.start_of(CLOCK_REALTIME));
    });
  return std::nullopt;
}

std::optional<Outcome> DiskLayer::rename(const Call& call, Named from, Named to) {
  const std::string old_path = resolve(call, from), new_path = resolve(call, to);
  if (has(old_path) != has(new_path)) return Answer{-EXDEV};
  if (call.which() == SYS_renameat2 && (call.argument(4) & RENAME_EXCHANGE) != 0) return Answer{-EINVAL};
  change_name(call, new_path, old_path);
  return std::nullopt;
}

void DiskLayer::change_name(const Call& call, const std::string& path, const std::string& moved_from) {
  if (Journal* const own = journal(); own != nullptr && has(path))
    after_call(call, [own, change = own->prepare(path, moved_from)](long result) { own->finish(change, result >= 0); });
}

// --- Syncs. None reaches the real disk.

std::optional<Outcome> DiskLayer::sync(const Call& call) {
  const bool all = call.which() == SYS_sync || call.which() == SYS_syncfs;
  const struct stat about = file_of(call).about;
  if (!all && !S_ISREG(about.st_mode) && !S_ISDIR(about.st_mode)) return std::nullopt;
  if (!all && !has(resolve(call, kByDescriptor))) return Answer{};
  Journal* const own = journal();
  const auto done = [own, all, about, mark = own != nullptr ? own->mark() : 0] {
    if (own == nullptr) return;
    if (all) return own->sync_all(mark);
    S_ISDIR(about.st_mode) ? own->sync_names(mark) : own->sync_file(about.st_ino, mark);
  };
  if (disk_.instant()) return done(), Answer{};
  return wait_for_disk(call, Resume::answer, done);
}

Wait DiskLayer::wait_for_disk(const Call& call, Resume then, std::function<void()> done) {
  constexpr core::Duration kLookAgain = core::Duration::ms(10);
  const core::Instant now = call.machine.clock.now();
  if (disk_.hangs()) return {.until = now + kLookAgain, .at_end = Resume::handle_again, .interruptible = false};
  return {.until = now + disk_.begin_sync(), .at_end = then, .on_timeout = std::move(done), .interruptible = false};
}

}  // namespace tools::program
