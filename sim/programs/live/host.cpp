#include "sim/programs/live/host.hpp"

#include <fcntl.h>
#include <mntent.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>

#include <cstring>
#include <fstream>

#include "core/base/bad_input.hpp"
#include "sim/programs/live/child.hpp"
#include "sim/programs/live/port.hpp"

namespace tools::live {
namespace {

std::string id_range(unsigned shown, unsigned real, unsigned count) {
  return std::to_string(shown) + " " + std::to_string(real) + " " + std::to_string(count) + "\n";
}

void map_ids(const std::string& process, const std::string& users, const std::string& groups) {
  const std::filesystem::path files = "/proc/" + process;
  write_text(files / "setgroups", "deny");
  write_text(files / "uid_map", users);
  write_text(files / "gid_map", groups);
}

void enter_namespaces() {
  const uid_t user = geteuid();
  const gid_t group = getegid();
  if (unshare(CLONE_NEWNET | CLONE_NEWNS) != 0) {
    checked(unshare(CLONE_NEWUSER | CLONE_NEWNET | CLONE_NEWNS), "unshare");
    map_ids("self", id_range(user, user, 1), id_range(group, group, 1));
  }
  checked(mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr), "mount");
  raise_loopback();
}

// Only the first user namespace maps all ids.
bool is_real_root() {
  std::uint64_t first = 0;
  std::uint64_t count = 0;
  std::ifstream{"/proc/self/uid_map"} >> first >> first >> count;
  return count == UINT32_MAX && geteuid() == 0;
}

std::string mkfs_for_root() {
  if (!is_real_root() || access("/dev/loop-control", W_OK) != 0) return "";
  for (const char* path : {"/usr/sbin/mkfs.ext4", "/sbin/mkfs.ext4"})
    if (access(path, X_OK) == 0) return path;
  return "";
}

}  // namespace

// A child tries first, since there is no way back from a step that fails.
Abilities leave_host() {
  prctl(PR_SET_TIMERSLACK, 1);
  try {
    const Child trial{[] {},
                      [] {
                        enter_namespaces();
                        const Port port{0, {}};
                      },
                      [] {}};
  } catch (const BadInput& refusal) {
    return {refusal.what(), "", {}};
  }
  enter_namespaces();
  return {"", mkfs_for_root(), mount_points()};
}

std::vector<std::string> mount_points() {
  std::vector<std::string> points;
  FILE* const list = setmntent("/proc/self/mounts", "re");
  checked(list != nullptr ? 0 : -1, "/proc/self/mounts");
  while (const mntent* entry = getmntent(list)) points.emplace_back(entry->mnt_dir);
  endmntent(list);
  return points;
}

int checked(long result, const std::string& what) {
  if (result < 0) throw BadInput("live: " + what + ": " + std::strerror(errno));
  return static_cast<int>(result);
}

void write_text(const std::filesystem::path& file, const std::string& text) {
  const Descriptor out{checked(open(file.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644), file)};
  checked(write(out.get(), text.data(), text.size()), file);
}

// Under sudo the project may lie in another user's private directory, so root's nodes know the other ids too.
void map_node_user(int process) {
  constexpr unsigned kUser = 1000;
  if (!is_real_root())
    return map_ids(std::to_string(process), id_range(kUser, geteuid(), 1), id_range(kUser, getegid(), 1));
  const std::string swapped = id_range(kUser, 0, 1) + id_range(0, kUser, 1) + id_range(1, 1, kUser - 1) +
                              id_range(kUser + 1, kUser + 1, UINT32_MAX - kUser - 1);
  map_ids(std::to_string(process), swapped, swapped);
}

}  // namespace tools::live
