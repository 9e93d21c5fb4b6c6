#include "sim/process/live/host.hpp"

#include <fcntl.h>
#include <mntent.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>

#include <cstring>
#include <fstream>

#include "core/base/bad_input.hpp"
#include "sim/process/live/child.hpp"
#include "sim/process/live/port.hpp"

namespace tools::live {
namespace {

void enter_namespaces() {
  const uid_t user = geteuid();
  const gid_t group = getegid();
  if (unshare(CLONE_NEWNET | CLONE_NEWNS) != 0) {
    checked(unshare(CLONE_NEWUSER | CLONE_NEWNET | CLONE_NEWNS), "unshare");
    map_ids("self", user, group, user, group);
  }
  checked(mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr), "mount");
  raise_loopback();
}

// Only the first user namespace maps all ids, and only its root may mount ext4.
std::string mkfs_for_root() {
  std::uint64_t first = 0;
  std::uint64_t count = 0;
  std::ifstream{"/proc/self/uid_map"} >> first >> first >> count;
  if (count != UINT32_MAX || access("/dev/loop-control", W_OK) != 0) return "";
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
                        const Port port{0};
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

void map_ids(const std::string& process, unsigned shown_user, unsigned shown_group, unsigned user, unsigned group) {
  const std::filesystem::path files = "/proc/" + process;
  write_text(files / "setgroups", "deny");
  write_text(files / "uid_map", std::to_string(shown_user) + " " + std::to_string(user) + " 1");
  write_text(files / "gid_map", std::to_string(shown_group) + " " + std::to_string(group) + " 1");
}

}  // namespace tools::live
