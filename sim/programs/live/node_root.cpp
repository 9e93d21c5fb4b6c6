#include "sim/programs/live/node_root.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <fstream>

#include "core/base/bad_input.hpp"
#include "sim/kernel/system/fixed_files.hpp"
#include "sim/kernel/system/here_alias.hpp"
#include "sim/kernel/tracee/descriptor.hpp"
#include "sim/programs/live/host.hpp"
#include "sim/programs/live/overlay.hpp"

namespace tools::live {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kLeftOut = "left-out";  // a file in RootPlan::hidden, with a directory on each line

void make_read_only(const fs::path& place) {
  mount_attr read_only{};
  read_only.attr_set = MOUNT_ATTR_RDONLY;
  checked(mount_setattr(AT_FDCWD, place.c_str(), AT_RECURSIVE, &read_only, sizeof read_only), "mount_setattr");
}

// The new root is the working directory while it is built.
void bind_mount(const fs::path& real, const fs::path& shown, bool writable = false) {
  const fs::path place = shown.relative_path();
  if (fs::is_directory(real)) fs::create_directories(place);
  if (!fs::exists(place)) write_text(place, "");
  checked(mount(real.c_str(), place.c_str(), nullptr, MS_BIND | MS_REC, nullptr), "mounting " + real.native());
  if (!writable) make_read_only(place);
}

bool is_within(const fs::path& path, const fs::path& directory) {
  return (path / "").native().starts_with((directory / "").native());
}

bool is_needed(const fs::path& real, const RootPlan& plan) {
  constexpr std::array<std::string_view, 7> kSystem{"/bin", "/etc", "/lib", "/tmp", "/usr", "/var", "/var/tmp"};
  const auto names_it = [&](const std::string& command) { return command.find(real / "") != std::string::npos; };
  return std::ranges::count(kSystem, real.native()) > 0 || std::ranges::any_of(plan.commands, names_it) ||
         (!plan.here.empty() && is_within(fs::canonical(plan.here), real));
}

// Most machines have a file system that takes no overlay, such as that of /boot/efi, and that no node needs.
void overlay(const fs::path& real, const RootPlan& plan) {
  const fs::path place = real.relative_path();
  const OverlayLayers layers{real, plan.hidden / "root" / place, plan.hidden / "work" / place};
  const int error = mount_overlay(place, layers);
  if (error == 0) return;
  if (is_needed(real, plan))
    throw BadInput("live: the nodes cannot be confined, since no overlay can be mounted on " + real.native() + " (" +
                   std::strerror(error) + "); move it to another file system, or use `run`");
  std::ofstream{plan.hidden / kLeftOut, std::ios::app} << real.native() << '\n';
}

// An overlay would not have the mounts below a directory, so such a one is shown entry by entry.
void show(const fs::path& real, const RootPlan& plan) {
  constexpr std::array<std::string_view, 6> kOwn{"/dev", "/proc", "/sys", "/run", "/node", "/up4"};
  std::error_code unreadable;
  const fs::file_status kind = fs::symlink_status(real, unreadable);
  if (std::ranges::count(kOwn, real.native()) > 0) return;
  if (fs::is_symlink(kind)) return fs::copy_symlink(real, real.relative_path());
  if (fs::is_regular_file(kind)) return bind_mount(real, real);
  if (!fs::is_directory(kind) || access(real.c_str(), X_OK) != 0) return;
  const auto is_below = [&](const std::string& point) { return point.starts_with((real / "").native()); };
  if (std::ranges::none_of(plan.mounts, is_below)) return overlay(real, plan);
  fs::create_directories("." / real.relative_path());
  for (const fs::path& entry : fs::directory_iterator{real, unreadable}) show(entry, plan);
}

// For an ordinary user, an overlay cannot copy the directories of others. These are the node's own from the start.
void make_writable_directories(const RootPlan& plan) {
  const fs::path upper = plan.hidden / "root";
  for (const char* usual : {"var/tmp", "var/log", "var/lib", "var/cache", "var/spool"})
    fs::create_directories(upper / usual);
  for (const fs::path usual : {"/opt", "/srv", "/usr/src", "/usr/share", "/usr/local/etc", "/usr/local/share",
                               "/usr/local/src", "/usr/local/lib"})
    if (fs::is_directory(fs::symlink_status(usual))) fs::create_directories(upper / usual.relative_path());
  if (!plan.here.empty()) fs::create_directories(upper / fs::canonical(plan.here).relative_path());
}

void add_devices() {
  for (const char* directory : {"dev/shm", "run/lock"}) fs::create_directories(directory);
  for (const char* device : {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom"})
    bind_mount(device, device);
  fs::create_symlink("/proc/self/fd", "dev/fd");
  fs::create_symlink("fd/0", "dev/stdin");
  fs::create_symlink("fd/1", "dev/stdout");
  fs::create_symlink("fd/2", "dev/stderr");
}

// Root's nodes own the machine's settings in /proc. So all that is there now becomes read-only, which leaves the
// directories of the node's later processes.
void add_kernel_files() {
  for (const char* directory : {"proc", "sys"}) fs::create_directories(directory);
  constexpr unsigned long kInert = MS_NOSUID | MS_NODEV | MS_NOEXEC;
  checked(mount("proc", "proc", "proc", kInert, nullptr), "mounting /proc (a container must be privileged)");
  for (const fs::path& entry : fs::directory_iterator{"proc"})
    if (!fs::is_symlink(entry)) bind_mount(entry, entry);
  mount("sysfs", "sys", "sysfs", kInert | MS_RDONLY, nullptr);  // few programs need it
}

// Unlike mount(), move_mount() covers a symbolic link itself. Its target may be missing, or outside the new root.
void replace_file(const fs::path& shown, const fs::path& copy) {
  const fs::path place = fs::canonical(shown.parent_path()).relative_path() / shown.filename();
  if (!fs::exists(fs::symlink_status(place))) write_text(place, "");
  const program::Descriptor file{checked(open_tree(AT_FDCWD, copy.c_str(), OPEN_TREE_CLONE), copy)};
  checked(move_mount(file.get(), "", AT_FDCWD, place.c_str(), MOVE_MOUNT_F_EMPTY_PATH), "mounting " + shown.native());
  make_read_only(place);
}

}  // namespace

void enter_root(const RootPlan& plan) {
  for (const std::string& point : mount_points())  // a copy would keep another node's disk from losing power
    if (fs::path{point}.filename().native().starts_with(kDiskPrefix) && point != plan.directory.parent_path())
      umount2(point.c_str(), MNT_DETACH);
  const fs::path root = plan.hidden / "view";
  fs::create_directories(root);
  checked(mount("none", root.c_str(), "tmpfs", 0, "mode=755"), "mounting tmpfs");
  checked(mount(nullptr, root.c_str(), nullptr, MS_UNBINDABLE, nullptr), "mounting tmpfs");
  fs::current_path(root);

  make_writable_directories(plan);
  show("/", plan);
  add_devices();
  add_kernel_files();
  bind_mount(plan.directory, program::kNodeDirectory, true);
  for (const auto& [path, text] : plan.files) {
    const fs::path copy = plan.hidden / fs::path{path}.filename();
    write_text(copy, text);
    replace_file(path, copy);
  }
  if (!plan.here.empty()) {
    const fs::path alias = fs::path{program::HereAlias::kName}.relative_path();
    fs::create_directories(alias.parent_path());
    fs::create_symlink(plan.here, alias);
    if (const fs::path real = fs::canonical(plan.here); !fs::exists("." / real.relative_path())) show(real, plan);
  }
  checked(syscall(SYS_pivot_root, ".", "."), "pivot_root");
  checked(umount2(".", MNT_DETACH), "leaving the real root");
}

std::set<std::string> directories_left_out(const RootPlan& plan) {
  std::set<std::string> directories;
  std::ifstream list{plan.hidden / kLeftOut};
  for (std::string line; std::getline(list, line);) directories.insert(line);
  return directories;
}

}  // namespace tools::live
