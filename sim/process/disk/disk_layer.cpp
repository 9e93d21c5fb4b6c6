#include "sim/process/disk/disk_layer.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <cerrno>

namespace tools::program {

// Programs fall back to plain calls.
std::optional<Outcome> DiskLayer::unsupported(const Call& call) {
  return refuse(call);
}

std::optional<Outcome> DiskLayer::wait_while_hung(const Call& call) {
  if (!disk_.hangs()) return std::nullopt;
  return wait_for_disk(call, Resume::handle_again, {});
}

unsigned DiskLayer::hidden_links(ino_t inode) {
  return directory_.journal() != nullptr ? directory_.journal()->hidden_links(inode) : 0;
}

Journal* DiskLayer::journal() {
  Journal* const own = directory_.journal();
  if (own != nullptr) own->advance(timeline_.now());
  return own;
}

// --- Contents.

bool DiskLayer::before_write(const OpenFile& open, off_t from, std::size_t size) {
  Journal* const own = journal();
  if ((own == nullptr && !disk_.full()) || !has(open)) return true;
  if (disk_.full()) return false;
  if (from == -1) from = lseek(open.file.get(), 0, SEEK_CUR);
  if ((fcntl(open.file.get(), F_GETFL) & O_APPEND) != 0) from = open.about.st_size;
  own->before_change(path_in_host(open.file), open.about, from, from + static_cast<off_t>(size), true);
  return true;
}

std::optional<Outcome> DiskLayer::write(const Call& call) {
  const OpenFile& open = file_of(call);
  if (!S_ISREG(open.about.st_mode)) return std::nullopt;
  const bool syncs =
      (fcntl(open.file.get(), F_GETFL) & O_DSYNC) != 0 || (call.number(Role::flags) & (RWF_DSYNC | RWF_SYNC)) != 0;
  if (syncs && !disk_.full() && has(open))
    return wait_for_disk(call, Resume::make_call, {.files = {open.about.st_ino}});
  const off_t from = call.roles()[3] == Role::size ? static_cast<off_t>(call.argument(3)) : -1;
  if (!before_write(open, from, size_of(memory_of(call)))) return Answer{-ENOSPC};
  return std::nullopt;
}

std::optional<Outcome> DiskLayer::allocate(const Call& call) {
  const OpenFile& open = file_of(call);
  if (!has(open)) return std::nullopt;
  const int mode = call.number(1) & ~FALLOC_FL_KEEP_SIZE;
  if (mode == 0) return disk_.full() ? Answer{-ENOSPC} : resize(path_in_host(open.file), open.about.st_size);
  if (mode != FALLOC_FL_PUNCH_HOLE) return Answer{-EOPNOTSUPP};
  const auto from = static_cast<off_t>(call.argument(2)), to = static_cast<off_t>(call.argument(2) + call.argument(3));
  if (Journal* const own = journal()) own->before_change(path_in_host(open.file), open.about, from, to, false);
  return std::nullopt;
}

// Where it is refused, programs fall back to plain calls.
std::optional<Outcome> DiskLayer::copy(const Call& call) {
  constexpr std::size_t kLargestPipe = 1 << 20;
  const auto [from, to] = ends_of(call);
  if (!from->file || !to->file) return std::nullopt;
  if (call.which() == SYS_copy_file_range && (!has(*from) || !has(*to))) return Answer{-EXDEV};
  if ((fcntl(to->file.get(), F_GETFL) & O_DSYNC) != 0) return Answer{-EINVAL};
  const Address offset = call.which() == SYS_sendfile ? 0 : call.argument(3);
  const std::size_t most = S_ISREG(from->about.st_mode) ? static_cast<std::size_t>(from->about.st_size) : kLargestPipe;
  const std::size_t size = std::min<std::size_t>(call.argument(call.roles().find(Role::size)), most);
  if (!before_write(*to, offset != 0 ? read_value<off_t>(call.thread.id, offset) : -1, size)) return Answer{-ENOSPC};
  return std::nullopt;
}

// Whether O_DIRECT works depends on the real file system, and it makes nothing durable.
std::optional<Outcome> DiskLayer::set_flags(const Call& call) {
  if (call.number(1) == F_SETFL) call.argument(2) &= ~RegisterValue{O_DIRECT};
  return std::nullopt;
}

std::optional<Outcome> DiskLayer::truncate(const Call& call) {
  const std::string path = resolve(call, first_named(call));
  if (!has(path)) return std::nullopt;
  return resize(call.which() == SYS_ftruncate ? path_in_host(file_of(call).file) : path,
                static_cast<off_t>(call.argument(1)));
}

// `path`: in the node's directory, or path_in_host() of a file there.
std::optional<Outcome> DiskLayer::resize(const std::string& path, off_t size) {
  struct stat about {};
  Journal* const own = journal();
  if (own != nullptr && stat(path.c_str(), &about) == 0 && S_ISREG(about.st_mode))
    own->before_change(path, about, size, about.st_size, false);
  return std::nullopt;
}

std::optional<Outcome> DiskLayer::check_mapping(const Call& call) {
  if (journal() == nullptr || (call.number(3) & MAP_SHARED) == 0 || (call.number(2) & PROT_WRITE) == 0)
    return std::nullopt;
  const std::string path = resolve(call, {4, -1});
  if (has(path) && !path.ends_with("-shm"))  // SQLite rebuilds that one
    call.warn("writes " + path.substr(directory_.path().size() + 1) +
              " through mmap; such writes are never lost here, so turn that off if you test durability");
  return std::nullopt;
}

// --- Names.

std::optional<Outcome> DiskLayer::open(const Call& call) {
  const int flags = open_flags(call);
  if ((flags & O_TMPFILE) == O_TMPFILE) return Answer{-EOPNOTSUPP};
  if ((flags & O_DIRECT) != 0) call.argument(call.roles().find(Role::open_flags)) &= ~RegisterValue{O_DIRECT};
  if ((flags & (O_CREAT | O_TRUNC)) == 0) return std::nullopt;
  const std::string path = resolve(call, first_named(call));
  if ((flags & O_TRUNC) != 0 && has(path)) resize(path, 0);
  return (flags & O_CREAT) != 0 ? create(call) : std::nullopt;
}

std::optional<Outcome> DiskLayer::create(const Call& call) {
  const std::string path = resolve(call, last_named(call));
  struct stat existing {};
  if (!has(path) || lstat(path.c_str(), &existing) == 0) return std::nullopt;
  if (disk_.full()) return Answer{-ENOSPC};
  change_name(call, path);
  if (call.which() != SYS_link && call.which() != SYS_linkat)
    after_call(call, [this, path, &clock = call.machine.clock](long result) {
      if (result >= 0) directory_.identities().on_created(path, clock.date());
    });
  return std::nullopt;
}

std::optional<Outcome> DiskLayer::remove(const Call& call) {
  change_name(call, resolve(call, first_named(call)));
  return std::nullopt;
}

std::optional<Outcome> DiskLayer::rename(const Call& call) {
  const std::string old_path = resolve(call, first_named(call)), new_path = resolve(call, last_named(call));
  if (has(old_path) != has(new_path)) return Answer{-EXDEV};
  if ((call.number(Role::flags) & RENAME_EXCHANGE) == 0)
    change_name(call, new_path, old_path);
  else if (Journal* const own = journal(); own != nullptr && has(new_path))
    after_call(call, [own, new_path, old_path](long result) {
      own->finish({.path = new_path, .moved_from = old_path, .exchanged = true}, result == 0);
    });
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
  SyncWait sync{.files = {about.st_ino}};
  if (S_ISDIR(about.st_mode)) sync.what = SyncWait::Of::names;
  if (all) sync.what = SyncWait::Of::all;
  return begin_sync(call, std::move(sync), 0);
}

Outcome DiskLayer::begin_sync(const Call& call, SyncWait sync, long result) {
  if (const Journal* const own = journal()) sync.until = own->mark();
  if (disk_.instant()) {
    end_sync(sync);
    return Answer{result};
  }
  Wait wait = wait_for_disk(call, Resume::answer, std::move(sync));
  wait.answer = result;
  return wait;
}

void DiskLayer::end_sync(const SyncWait& sync) {
  Journal* const own = journal();
  if (own == nullptr) return;
  if (sync.what == SyncWait::Of::all) return own->sync_all(sync.until);
  if (sync.what == SyncWait::Of::names) return own->sync_names(sync.until);
  for (const ino_t file : sync.files) own->sync_file(file, sync.until);
}

Wait DiskLayer::wait_for_disk(const Call& call, Resume then, SyncWait sync) {
  constexpr core::Duration kLookAgain = core::Duration::ms(10);
  const core::Instant now = call.machine.clock.now();
  if (disk_.hangs())
    return {.what = SyncWait{}, .until = now + kLookAgain, .at_end = Resume::handle_again, .interruptible = false};
  return {.what = std::move(sync), .until = now + disk_.begin_sync(), .at_end = then, .interruptible = false};
}

}  // namespace tools::program
