#include "sim/kernel/system/path_layer.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/syscall.h>

#include <cerrno>

#include "sim/kernel/system/path_walk.hpp"
#include "sim/kernel/tracee/image_name.hpp"
#include "sim/kernel/tracee/launch.hpp"

namespace tools::program {
namespace {

PathUse use_of(const Call& call, Role role) {
  const int opens = open_flags(call), at = call.number(Role::at_flags);
  PathUse use{.follows = role == Role::path || role == Role::changed_path,
              .changes = role >= Role::changed_path || (opens & (O_ACCMODE | O_CREAT | O_TRUNC)) != 0,
              .of_name = role == Role::name,
              .creates = (opens & O_CREAT) != 0};
  if ((opens & O_NOFOLLOW) != 0 || (use.creates && (opens & O_EXCL) != 0) || (at & AT_SYMLINK_NOFOLLOW) != 0)
    use.follows = false;
  if (call.which() == SYS_inotify_add_watch && (call.number(2) & IN_DONT_FOLLOW) != 0) use.follows = false;
  if (role == Role::changed_link && (at & AT_SYMLINK_FOLLOW) != 0) use.follows = true;
  return use;
}

// Root would pass the real kernel's check.
bool may_open(const Call& call, const FileView::Entry& entry) {
  const int flags = open_flags(call), mode = flags & O_ACCMODE;
  if (call.roles().find(Role::open_flags) < 0 || entry.mode == 0 || (flags & (O_PATH | O_EXCL)) != 0) return true;
  const mode_t needed = (mode != O_WRONLY ? S_IRUSR : 0U) | (mode != O_RDONLY ? S_IWUSR : 0U);
  return (entry.mode & needed) == needed || !call.layers().view->is_own(entry.real);
}

// It is open for reading, so it is too late for a private copy.
long change_by_descriptor(const Call& call, Named named) {
  return call.layers().view->is_shared(start_of(call, named)) ? -EPERM : 0;
}

long translate(const Call& call, Named named) {
  const PathUse use = use_of(call, call.roles()[named.path]);
  const std::string given = read_text(call.thread.id, call.argument(named.path));
  std::string& real = call.thread.paths[static_cast<std::size_t>(named.path)];
  real.clear();
  if (given.empty()) return use.changes && named.descriptor >= 0 ? change_by_descriptor(call, named) : 0;
  if (!use.changes && call.layers().view->is_found_by_kernel(given)) {
    real = given;
    return 0;
  }
  const FoundPath found = walk_path(call, named, given, use);
  if (found.entry.mode == 0 && (!use.changes || (use.creates && found.failed == -ENOENT)))
    call.layers().view->advise_on_missing(call, given, use.creates);
  if (found.failed != 0) return found.failed;
  const bool is_server = call.machine.is_server();
  if (is_server && !may_open(call, found.entry)) return -EACCES;
  real = found.entry.real;
  // A program shares a real FIFO with the real machine, where its other end may be.
  if (S_ISFIFO(found.entry.mode) && (is_server || call.layers().view->is_own(real))) call.machine.has_fifo = true;
  const bool executes = call.which() == SYS_execve || call.which() == SYS_execveat;
  if (executes && call.layers().view->is_own(real) && is_on_noexec(real))
    call.warn("cannot start " + given + ": " + kNoexecAdvice);
  if (found.for_kernel.empty()) return 0;
  if (executes) call.process().image_name = given;
  call.lend(named.path, executes ? padded_image_name(found.for_kernel, given) : found.for_kernel);
  return 0;
}

}  // namespace

std::optional<Outcome> translate_paths(const Call& call) {
  if (call.which() == SYS_inotify_add_watch && !file_of(call).file) return Answer{-EBADF};
  long failed = call.roles()[0] == Role::changed_descriptor ? change_by_descriptor(call, kByDescriptor) : 0;
  for (int argument = 0; argument < Roles::kArguments && failed == 0; ++argument)
    if (call.roles().is_path(argument)) failed = translate(call, named_at(call, argument));
  if (failed != 0) return Answer{failed};
  return std::nullopt;
}

// chown() has no effect on a real file.
std::optional<Outcome> keep_real_owner(const Call& call) {
  if (call.layers().view->is_shared(resolve(call, first_named(call)))) return Answer{};
  return std::nullopt;
}

std::optional<Outcome> working_directory(const Call& call) {
  const std::string real = proc_link(call, "cwd"), path = call.layers().view->shown(real) + '\0';
  if (real.ends_with(" (deleted)")) return Answer{-ENOENT};
  if (path.size() > call.argument(1)) return Answer{-ERANGE};
  return Answer{write_memory(call.thread.id, call.argument(0), path.data(), path.size()) ? std::ssize(path) : -EFAULT};
}

// Whoever runs the simulation, a server owns its files, and may write all others by a private copy.
std::optional<Outcome> check_access(const Call& call) {
  RegisterValue& wanted = call.argument(call.roles().find(Role::flags));
  const std::string path = resolve(call, first_named(call));
  struct stat about {};
  if (!call.layers().view->is_own(path))
    wanted &= ~RegisterValue{W_OK};
  else if (lstat(path.c_str(), &about) == 0 && (wanted & S_IRWXO & ~(about.st_mode >> 6)) != 0)
    return Answer{-EACCES};
  return std::nullopt;
}

// What others do on the real machine must not show.
std::optional<Outcome> watch_own(const Call& call) {
  std::string& path = call.thread.paths[1];
  if (!call.layers().view->is_shared(path)) return std::nullopt;
  if (std::error_code ignored; std::filesystem::is_directory(path, ignored))
    path = call.layers().view->copies_in(path);
  else
    call.argument(2) = IN_DELETE_SELF;
  return std::nullopt;
}

// flock() on a file that all computers see. Each computer has two bytes far beyond its end. A read lock on the first
// stands for a shared lock, and on both for an exclusive one. Like flock(), such locks end with the open file.
std::optional<Outcome> lock_shared_file(const Call& call) {
  const FileView& view = *call.layers().view;
  if (!view.is_shared(resolve(call, kByDescriptor))) return std::nullopt;
  const auto lock = [&](int command, short type, off_t from, off_t count) {
    struct flock range {
      type, SEEK_SET, static_cast<off_t>(view.unique() >> 3 << 1) + from, count, 0
    };
    fcntl(file_of(call).file.get(), command, &range);
    return range.l_type;
  };
  const int how = call.number(1) & ~LOCK_NB;
  lock(F_OFD_SETLK, F_UNLCK, 0, 2);
  if (how == LOCK_UN) return Answer{};
  if (lock(F_OFD_GETLK, F_WRLCK, how == LOCK_EX ? 0 : 1, 1) != F_UNLCK)
    return how == call.number(1) ? Outcome{retry({"a lock"})} : Answer{-EWOULDBLOCK};
  lock(F_OFD_SETLK, F_RDLCK, 0, how == LOCK_EX ? 2 : 1);
  return Answer{};
}

}  // namespace tools::program
