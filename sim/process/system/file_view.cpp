#include "sim/process/system/file_view.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <fstream>

namespace tools::program {
namespace {

namespace fs = std::filesystem;

bool is_within_any(std::string_view path, std::initializer_list<std::string_view> places) {
  return std::ranges::any_of(places, [&](std::string_view place) { return is_within(path, place); });
}

// With "self" in place of the id of any process of the program.
std::string as_own_process(const Call& call, const std::string& path) {
  for (const auto& process : call.machine.threads.processes())
    for (const pid_t id : {process->shown_id, process->id}) {
      if (process->ended) break;
      if (const std::string place = "/proc/" + std::to_string(id); is_within(path, place))
        return "/proc/self" + path.substr(place.size());
    }
  return path;
}

}  // namespace

FileView::FileView(const NodeDirectory& directory, const sim::sockets::Subnet& subnet, core::Member self)
    : directory_{directory.path()},
      run_{fs::path{directory_}.parent_path()},
      copies_{directory.hidden() / "root"},
      subnet_{subnet},
      self_{self} {
  fs::create_directories(copies_ + "/proc");
}

std::string FileView::shown(const std::string& path) const {
  if (is_in_directory(path)) return std::string{kNodeDirectory} + path.substr(directory_.size());
  for (const std::string* root : {&copies_, &run_})  // the latter is /node/..
    if (is_within(path, *root)) return path == *root ? "/" : path.substr(root->size());
  return path;
}

std::variant<std::string, Answer> FileView::locate(const Call& call, const std::string& path, bool changes) {
  const std::string name = shown(path);
  if (is_within(name, kNodeDirectory)) return directory_ + name.substr(kNodeDirectory.size());
  if (has_copy(name)) return copies_ + name;
  if (is_within_any(name, {"/proc", "/sys", "/dev"}) && !is_within(name, "/dev/shm"))
    return locate_in_kernel(call, name, changes);
  if (name.starts_with("/tmp/hsperfdata_")) return Answer{-EACCES};  // where Java looks for the processes of others
  const std::optional<std::string> fixed = name.starts_with("/etc/") ? write_fixed(call, name) : std::nullopt;
  return changes ? make_copy(call, name) : fixed.value_or(name);
}

std::variant<std::string, Answer> FileView::locate_in_kernel(const Call& call, const std::string& path, bool changes) {
  const std::string own = as_own_process(call, path);
  if (own == "/dev" || own == "/proc/self" ||
      is_within_any(
          own, {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom", "/dev/stdin", "/dev/stdout",
                "/dev/stderr", "/dev/fd", "/proc/self/auxv", "/proc/self/cmdline", "/proc/self/comm", "/proc/self/cwd",
                "/proc/self/environ", "/proc/self/exe", "/proc/self/fd", "/proc/self/maps"}))
    return path;
  if (changes) return Answer{-EACCES};
  if (own == "/proc") return copies_ + own;
  if (std::optional<std::string> fixed = write_fixed(call, own)) return *fixed;
  return Answer{-ENOENT};
}

std::optional<std::string> FileView::write_fixed(const Call& call, const std::string& path) {
  const std::optional<std::string> text = fixed_file(path, call, subnet_, self_);
  if (!text) return std::nullopt;
  constexpr std::string_view kOwn = "/proc/self";
  std::string real =
      copies_ +
      (is_within(path, kOwn) ? "/proc/" + std::to_string(call.process().shown_id) + path.substr(kOwn.size()) : path);
  if (const auto [known, fresh] = written_.try_emplace(real); fresh || known->second != *text) {
    fs::create_directories(fs::path{real}.parent_path());
    std::ofstream{real} << (known->second = *text);
    fs::permissions(real, fs::perms{0644});
  }
  return real;
}

bool FileView::has_copy(std::string_view path) const {
  for (; !copied_.empty() && path.starts_with('/'); path = path.substr(0, path.rfind('/')))
    if (copied_.contains(path)) return true;
  return false;
}

std::variant<std::string, Answer> FileView::make_copy(const Call& call, const std::string& path) {
  std::error_code ignored;  // the call will fail
  const bool is_directory = fs::is_directory(path, ignored);
  if (is_directory && (call.which() == SYS_mkdir || call.which() == SYS_mkdirat)) return Answer{-EEXIST};
  if (!is_within(path, "/dev/shm") && call.which() != SYS_bind)
    call.warn("writes to " + path +
              ", outside its directory; it gets a private copy, which no disk fault touches. Use a relative path");
  if (is_directory) return Answer{-EROFS};
  if (!fs::is_directory(fs::path{path}.parent_path(), ignored)) return Answer{-ENOENT};
  const fs::path copy = copies_ + path;
  fs::create_directories(copy.parent_path(), ignored);
  if (fs::is_regular_file(path, ignored)) fs::copy_file(path, copy, ignored);
  copied_.insert(path);
  return copy.native();
}

}  // namespace tools::program
