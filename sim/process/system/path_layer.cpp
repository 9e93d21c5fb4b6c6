#include "sim/process/system/path_layer.hpp"

#include <fcntl.h>
#include <sys/syscall.h>

#include <cerrno>

namespace tools::program {
namespace {

enum class Use : std::uint8_t { looks, changes, opens, links };

struct PathArgument {
  Named named;
  Use use;
};

const std::map<long, std::vector<PathArgument>>& path_arguments() {
  constexpr int kAccessWithFlags = 439, kModeWithFlags = 452;  // faccessat2 and fchmodat2, which older headers lack
  static const auto kAll = [] {
    std::map<long, std::vector<PathArgument>> all;
    const auto add = [&](Named named, Use use, std::initializer_list<long> calls) {
      for (const long call : calls) all[call].push_back({named, use});
    };
    add(kByPath, Use::opens, {SYS_open});
    add(kByBoth, Use::opens, {SYS_openat});
    add(kByPath, Use::looks,
        {SYS_stat, SYS_lstat, SYS_access, SYS_chdir, SYS_readlink, SYS_execve, SYS_statfs, SYS_getxattr, SYS_lgetxattr,
         SYS_listxattr, SYS_llistxattr});
    add(kByBoth, Use::looks,
        {SYS_newfstatat, SYS_statx, SYS_faccessat, kAccessWithFlags, SYS_readlinkat, SYS_execveat});
    add({-1, 1}, Use::looks, {SYS_inotify_add_watch});
    add(kByPath, Use::changes,
        {SYS_creat, SYS_truncate, SYS_mkdir, SYS_mknod, SYS_rmdir, SYS_unlink, SYS_rename, SYS_link, SYS_chmod,
         SYS_utime, SYS_utimes, SYS_setxattr, SYS_lsetxattr, SYS_removexattr, SYS_lremovexattr});
    add(kByBoth, Use::changes,
        {SYS_mkdirat, SYS_mknodat, SYS_unlinkat, SYS_renameat, SYS_renameat2, SYS_linkat, SYS_fchmodat, kModeWithFlags,
         SYS_futimesat, SYS_utimensat});
    add({-1, 1}, Use::changes, {SYS_rename, SYS_link, SYS_symlink});
    add({1, 2}, Use::changes, {SYS_symlinkat});
    add({2, 3}, Use::changes, {SYS_renameat, SYS_renameat2, SYS_linkat});
    add(kByPath, Use::links, {SYS_symlink, SYS_symlinkat});
    return all;
  }();
  return kAll;
}

}  // namespace

std::vector<long> PathLayer::numbers() const {
  std::vector<long> all{SYS_getcwd};
  for (const auto& [number, arguments] : path_arguments()) all.push_back(number);
  return all;
}

std::optional<Outcome> PathLayer::on_call(const Call& call) {
  if (call.which() == SYS_getcwd) return working_directory(call);
  for (const auto& [named, use] : path_arguments().at(call.which())) {
    if (use == Use::links && read_value<char>(call.thread.id, call.argument(0)) != '/') continue;
    const int flags = use == Use::opens ? call.number(named.path + 1) : 0;
    if ((flags & O_TMPFILE) == O_TMPFILE) continue;  // the disk refuses that
    if (auto failed = translate(call, named, use == Use::changes || (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) != 0))
      return failed;
    if (call.which() == SYS_readlink || call.which() == SYS_readlinkat) return read_link(call, named);
  }
  return std::nullopt;
}

std::optional<Outcome> PathLayer::translate(const Call& call, Named named, bool changes) {
  const std::string given = read_text(call.thread.id, call.argument(named.path));
  if (given.empty()) return std::nullopt;
  const std::string path = whole_path(call, named, given);
  const std::variant<std::string, Answer> place = view_.locate(call, path, changes);
  if (const auto* failed = std::get_if<Answer>(&place)) return *failed;
  if (const auto& real = std::get<std::string>(place); real != path || given.starts_with(kNodeDirectory))
    call.argument(named.path) = call.machine.clock.lend(named.path, real);
  return std::nullopt;
}

std::optional<Outcome> PathLayer::read_link(const Call& call, Named named) const {
  constexpr std::string_view kOwn = "/proc/self/";
  resolve(call, named);  // for the ids of processes
  const std::string path = resolve(call, named);
  std::error_code no_link;
  const std::string real = path.starts_with(kOwn) ? proc_link(call, path.substr(kOwn.size()))
                                                  : std::filesystem::read_symlink(path, no_link).native();
  if (view_.shown(real) == real) return std::nullopt;
  const std::string text = view_.shown(real).substr(0, call.argument(named.path + 2));
  return Answer{write_memory(call.thread.id, call.argument(named.path + 1), text.data(), text.size()) ? std::ssize(text)
                                                                                                      : -EFAULT};
}

Outcome PathLayer::working_directory(const Call& call) const {
  const std::string path = view_.shown(proc_link(call, "cwd")) + '\0';
  if (path.size() > call.argument(1)) return Answer{-ERANGE};
  return Answer{write_memory(call.thread.id, call.argument(0), path.data(), path.size()) ? std::ssize(path) : -EFAULT};
}

}  // namespace tools::program
