#include "sim/process/disk/disk_layer.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <cerrno>

namespace tools::program {
namespace {

// Which bytes of its file a call writes.
std::pair<off_t, off_t> written_range(const Call& call, int flags) {
  const auto& [file, about, object] = file_of(call);
  const auto number = [&](int index) { return static_cast<off_t>(call.argument(index)); };
  const bool placed =
      (call.which() == SYS_pwrite64 || call.which() == SYS_pwritev || call.which() == SYS_pwritev2) && number(3) != -1;
  off_t from = about.st_size;
  if ((flags & O_APPEND) == 0) from = placed ? number(3) : lseek(file.get(), 0, SEEK_CUR);
  return {from, from + static_cast<off_t>(size_of(memory_of(call)))};
}

}  // namespace

// Programs fall back to plain calls.
std::optional<Outcome> DiskLayer::unsupported(const Call& call) {
  return refuse(call);
}

std::optional<Outcome> DiskLayer::splice(const Call& /*call*/) {
  return Answer{-EINVAL};
}

Journal* DiskLayer::journal() {
  Journal* const own = directory_.journal();
  if (own != nullptr) own->advance(timeline_.now());
  return own;
}

// --- Contents.

std::optional<Outcome> DiskLayer::write(const Call& call) {
  const auto& [file, about, object] = file_of(call);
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
  if (syncs) return wait_for_disk(call, Resume::make_call, {.files = {about.st_ino}});
  if (Journal* const own = journal()) {
    const auto [from, to] = written_range(call, flags);
    own->before_change(path_in_host(file), about, from, to, true);
  }
  return std::nullopt;
}

std::optional<Outcome> DiskLayer::truncate(const Call& call) {
  return resize(call, resolve(call, kByPath), static_cast<off_t>(call.argument(1)));
}

// `path`: in the node's directory, or path_in_host() of a file there.
std::optional<Outcome> DiskLayer::resize(const Call& call, const std::string& path, off_t size) {
  struct stat about {};
  Journal* const own = call.which() != SYS_truncate || has(path) ? journal() : nullptr;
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
  if ((flags & (O_CREAT | O_TRUNC)) == 0) return std::nullopt;
  const std::string path = resolve(call, first_named(call));
  if ((flags & O_TRUNC) != 0 && has(path)) resize(call, path, 0);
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
  SyncWait sync{.files = {about.st_ino}, .until = own != nullptr ? own->mark() : 0};
  if (S_ISDIR(about.st_mode)) sync.what = SyncWait::Of::names;
  if (all) sync.what = SyncWait::Of::all;
  if (!disk_.instant()) return wait_for_disk(call, Resume::answer, std::move(sync));
  end_sync(sync);
  return Answer{};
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
