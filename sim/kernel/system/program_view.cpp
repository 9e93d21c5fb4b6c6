#include "sim/kernel/system/program_view.hpp"

#include <cerrno>

#include "sim/kernel/system/path_walk.hpp"

namespace tools::program {
namespace {

namespace fs = std::filesystem;

bool may_lead_out_of_proc(const std::string& path) {
  return path.ends_with("/cwd") || path.ends_with("/root") || path.ends_with("/exe") ||
         parent_of(path).ends_with("/fd");
}

// The host's own /proc/self is another.
std::string for_host(const Call& call, const std::string& path) {
  for (const std::string_view self : {"/proc/self", "/proc/thread-self"})
    if (is_within(path, self)) return "/proc/" + std::to_string(call.thread.id) + path.substr(self.size());
  return path;
}

}  // namespace

FileView::Entry ProgramView::find(const Call& call, const std::string& shown) {
  if (is_in_directory(shown)) return entry_at(shown);
  if (is_within(shown, "/proc")) return find_in_proc(call, with_real_ids(call, shown));
  if (node().copies().has(shown)) return entry_at(copies() + shown);
  // The kernel tells the real path of a copy, as in /proc and as the name of a socket. That leads to the copy too.
  if (shown == copies()) return {shown, S_IFLNK, "/"};
  if (shown == run_directory() || shown == parent_of(copies())) return entry_at(shown);
  if (is_own(shown)) return {node().hidden() / "missing"};
  return shared_entry(shown);
}

// A whole path can lead to the directory of another node only by the name of the run's, or by a link in /proc.
bool ProgramView::is_found_by_kernel(const std::string& given) const {
  const std::string_view run = std::string_view{run_directory()}.substr(run_directory().rfind('/'));
  const auto has = [&](std::string_view part) { return given.find(part) != std::string::npos; };
  return !has_copies() && given.starts_with('/') && !has(run) && !has("/proc/") && !has("/dev/");
}

// The kernel will look at the path again, so here each name passes as a directory. Only links to files are followed.
FileView::Entry ProgramView::find_in_proc(const Call& call, const std::string& path) {
  if (!may_lead_out_of_proc(path)) return {path, S_IFDIR};
  const std::string link = for_host(call, path);
  std::error_code no_file;
  const fs::path target = fs::read_symlink(link, no_file);
  if (!target.is_absolute() || !fs::equivalent(link, target, no_file)) return {path, S_IFDIR};
  return {path, S_IFLNK, shown(target)};
}

std::optional<long> ProgramView::change_special(const Call& call, const std::string& shown, const Entry& entry) const {
  if (is_within(shown, "/sys") || is_within(shown, "/proc/sys")) return -EACCES;
  if (is_within(shown, "/proc") || (S_ISFIFO(entry.mode) && open_flags(call) != 0)) return 0;
  if (is_within(shown, node().hidden().native()) || shown.starts_with(kJavaCountersPrefix)) return -EACCES;
  return std::nullopt;
}

std::optional<FileView::Names> ProgramView::names_in(const Call& /*call*/, const std::string& real) {
  const bool is_changed = has_copies() && is_shared(real) && entry_at(copies() + real).mode != 0;
  if (!is_changed && real != run_directory() && real != parent_of(run_directory())) return std::nullopt;
  Names names;
  if (real == run_directory())
    names.insert(fs::path{directory()}.filename());
  else
    add_names(real, names);
  hide_other_runs(real, names);
  add_names(copies() + real, names);
  return names;
}

std::string ProgramView::shown(const std::string& real) {
  return is_within(real, copies()) && real != copies() ? real.substr(copies().size()) : real;
}

}  // namespace tools::program
