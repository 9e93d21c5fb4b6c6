#include "sim/kernel/disk/disk_layer.hpp"

#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <cerrno>

#include "sim/kernel/files/inotify_file.hpp"

namespace tools::program {

// Programs fall back to plain calls.
std::optional<Outcome> DiskLayer::unsupported(const Call& call) {
  return refuse(call);
}

unsigned DiskLayer::hidden_links(ino_t inode) {
  return directory_.journal() != nullptr ? directory_.journal()->names().hidden_links(inode) : 0;
}

DiskLayer::JournalInUse::JournalInUse(NodeDirectory& directory, core::Instant now) : journal_{directory.journal()} {
  if (journal_ == nullptr) return;
  hidden_.emplace(directory.times()->watchers());
  journal_->advance(now);
}

void DiskLayer::record_call(const Call& call, std::string_view type, const std::string& path) {
  if (!records_.wants_calls()) return;
  after_call(call, [this, type, path](long result) {
    if (result >= 0) records_.on_call(type, path);
  });
}

// --- Contents.

ByteRange DiskLayer::range_of_write(const OpenFile& open, off_t from, std::size_t size) {
  const int flags = fcntl(open.file.get(), F_GETFL);
  if ((flags & O_ACCMODE) == O_RDONLY) return {0, 0};
  if ((flags & O_APPEND) != 0) from = open.about.st_size;
  if (from == -1) from = lseek(open.file.get(), 0, SEEK_CUR);
  return range_of(static_cast<std::uint64_t>(from), std::min<std::size_t>(size, INT32_MAX));
}

bool DiskLayer::take_space(const struct stat& file, ByteRange range) {
  ByteRanges* const allocated = directory_.allocated(file);
  if (allocated == nullptr) return true;
  if (!disk_.full()) allocated->add(range);
  return allocated->covers(range);
}

bool DiskLayer::before_write(const Call& call, const OpenFile& open, ByteRange range) {
  const std::string path = real_path(open);
  if (range.empty() || !S_ISREG(open.about.st_mode) || !has(path)) return true;
  if (!take_space(open.about, range)) return false;
  if (const JournalInUse own = journal())
    own->before_change(Change::Kind::write, path_in_host(open.file), open.about, range);
  record_call(call, "write", path);
  return true;
}

std::optional<Outcome> DiskLayer::write(const Call& call) {
  const OpenFile& open = file_of(call);
  if (!S_ISREG(open.about.st_mode)) return std::nullopt;
  const int flags = fcntl(open.file.get(), F_GETFL), own_flags = call.number(Role::flags);
  const bool syncs = ((flags & O_DSYNC) != 0 || (own_flags & (RWF_DSYNC | RWF_SYNC)) != 0) && has(open);
  if (!syncs && !follows_writes()) return std::nullopt;
  if (syncs && disk_.hangs()) return wait_while_hung(call);
  off_t from = call.roles()[3] == Role::size ? static_cast<off_t>(call.argument(3)) : -1;
  if ((own_flags & RWF_APPEND) != 0) from = open.about.st_size;
  const ByteRange range = range_of_write(open, from, size_of(memory_of(call)));
  if (!before_write(call, open, range)) return Answer{-ENOSPC};
  if (!syncs) return std::nullopt;
  note_file(call, real_path(open));
  const long written = attempt(call);
  if (written <= 0) return Answer{written};
  SyncWait sync;
  add_to_sync(sync, open, range, (flags & O_SYNC) != O_SYNC && (own_flags & RWF_SYNC) == 0);
  return begin_sync(call, std::move(sync), written);
}

std::optional<Outcome> DiskLayer::allocate(const Call& call) {
  const OpenFile& open = file_of(call);
  if (!has(open)) return std::nullopt;
  const int mode = call.number(1) & ~FALLOC_FL_KEEP_SIZE;
  if (mode != 0 && mode != FALLOC_FL_PUNCH_HOLE && mode != FALLOC_FL_ZERO_RANGE) return Answer{-EOPNOTSUPP};
  const ByteRange range = range_of(call.argument(2), call.argument(3));
  if (mode != FALLOC_FL_PUNCH_HOLE && !take_space(open.about, range)) return Answer{-ENOSPC};
  if (mode != 0 || range.to > open.about.st_size)
    before_resize(path_in_host(open.file), open.about, mode == 0 ? ByteRange{0, 0} : range);
  if (mode == FALLOC_FL_ZERO_RANGE) {  // not each real file system has that
    fallocate(open.file.get(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, range.from, range.size());
    call.argument(1) &= FALLOC_FL_KEEP_SIZE;
    take_space(open.about, range);
  }
  record_call(call, "truncate", real_path(open));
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
  const Address source = call.argument(call.which() == SYS_sendfile ? 2 : 1);
  const off_t begin = source != 0 ? read_value<off_t>(call.thread.id, source) : lseek(from->file.get(), 0, SEEK_CUR);
  const std::size_t most = S_ISREG(from->about.st_mode)
                               ? static_cast<std::size_t>(ByteRange{begin, from->about.st_size}.size())
                               : kLargestPipe;
  const std::size_t size = std::min<std::size_t>(call.argument(call.roles().find(Role::size)), most);
  const ByteRange range = range_of_write(*to, offset != 0 ? read_value<off_t>(call.thread.id, offset) : -1, size);
  if (!before_write(call, *to, range)) return Answer{-ENOSPC};
  return std::nullopt;
}

// Whether O_DIRECT works depends on the real file system, and it makes nothing durable.
std::optional<Outcome> DiskLayer::set_flags(const Call& call) {
  if (call.number(1) == F_SETFL) call.argument(2) &= ~RegisterValue{O_DIRECT};
  return std::nullopt;
}

std::optional<Outcome> DiskLayer::truncate(const Call& call) {
  before_truncation(call, resolve(call, first_named(call)), static_cast<off_t>(call.argument(1)));
  return std::nullopt;
}

void DiskLayer::before_truncation(const Call& call, const std::string& path, off_t size) {
  if (on_truncation) on_truncation(path, size);
  if (!follows_writes() || !has(path) || size < 0) return;
  const std::string way = call.which() == SYS_ftruncate ? path_in_host(file_of(call).file) : path;
  struct stat about {};
  if (stat(way.c_str(), &about) != 0 || !S_ISREG(about.st_mode) || size == about.st_size) return;
  before_resize(way, about, size < about.st_size ? ByteRange{size} : ByteRange{0, 0});
  record_call(call, "truncate", path);
}

// `path`: any way to open the file.
void DiskLayer::before_resize(const std::string& path, const struct stat& file, ByteRange freed) {
  if (ByteRanges* const allocated = directory_.allocated(file)) allocated->remove(freed);
  if (const JournalInUse own = journal()) own->before_change(Change::Kind::resize, path, file, freed);
}

// --- Names.

std::optional<Outcome> DiskLayer::open(const Call& call) {
  const int flags = open_flags(call);
  if ((flags & O_TMPFILE) == O_TMPFILE) return Answer{-EOPNOTSUPP};
  if ((flags & O_DIRECT) != 0) call.argument(call.roles().find(Role::open_flags)) &= ~RegisterValue{O_DIRECT};
  if ((flags & (O_TRUNC | O_EXCL)) == O_TRUNC) before_truncation(call, resolve(call, first_named(call)), 0);
  return (flags & O_CREAT) != 0 ? create(call) : std::nullopt;
}

std::optional<Outcome> DiskLayer::create(const Call& call) {
  const std::string path = resolve(call, last_named(call));
  struct stat existing {};
  if (!has(path) || lstat(path.c_str(), &existing) == 0) return std::nullopt;
  if (disk_.full() && (call.which() == SYS_mkdir || call.which() == SYS_mkdirat)) return Answer{-ENOSPC};
  change_name(call, "create", path);
  if (call.which() != SYS_link && call.which() != SYS_linkat)
    after_call(call, [this, path, &clock = call.machine.clock](long result) {
      if (result >= 0) directory_.on_created(path, clock.date());
    });
  return std::nullopt;
}

std::optional<Outcome> DiskLayer::remove(const Call& call) {
  change_name(call, "remove", resolve(call, first_named(call)));
  return std::nullopt;
}

std::optional<Outcome> DiskLayer::rename(const Call& call) {
  const std::string old_path = resolve(call, first_named(call)), new_path = resolve(call, last_named(call));
  if (has(old_path) != has(new_path)) return Answer{-EXDEV};
  change_name(call, "rename", new_path, old_path);
  return std::nullopt;
}

void DiskLayer::report_removal(const Call& call, const std::string& path) {
  struct stat old {};
  if (directory_.times()->watchers().all().empty() || lstat(path.c_str(), &old) != 0) return;
  if (S_ISDIR(old.st_mode) || old.st_nlink > hidden_links(old.st_ino) + 1) return;
  after_call(call, [&machine = call.machine, file = key_of(old)](long result) {
    if (result >= 0) tell_watchers_of_removal(machine, file);
  });
}

void DiskLayer::change_name(const Call& call, std::string_view type, const std::string& path,
                            const std::string& moved_from) {
  if (!has(path)) return;
  const bool exchanges = call.which() == SYS_renameat2 && (call.number(Role::flags) & RENAME_EXCHANGE) != 0;
  if (!exchanges && path != moved_from) report_removal(call, path);
  if (const JournalInUse own = journal()) {
    const NameChange name = exchanges ? NameChange{.path = path, .moved_from = moved_from, .exchanged = true}
                                      : own->prepare(path, moved_from);
    after_call(call, [this, name](long result) { journal()->finish(name, result >= 0); });
  }
  record_call(call, type, path);
}

}  // namespace tools::program
