#include "sim/programs/live/overlay.hpp"

#include <sys/mount.h>
#include <unistd.h>

#include <cerrno>

#include "sim/programs/live/host.hpp"

namespace tools::live {
namespace {

std::string as_mount_option(const std::filesystem::path& path) {
  std::string option;
  for (const char letter : path.native()) {
    if (letter == ',' || letter == ':' || letter == '\\') option += '\\';
    option += letter;
  }
  return option;
}

}  // namespace

int mount_overlay(const std::filesystem::path& place, const OverlayLayers& layers) {
  for (const std::filesystem::path& directory : {place, layers.upper, layers.work})
    std::filesystem::create_directories(directory);
  const std::string options = "userxattr,lowerdir=" + as_mount_option(layers.lower) +
                              ",upperdir=" + as_mount_option(layers.upper) + ",workdir=" + as_mount_option(layers.work);
  return mount("overlay", place.c_str(), "overlay", MS_NODEV, options.c_str()) == 0 ? 0 : errno;
}

// Where Linux cannot use the work directory, it mounts the overlay read-only.
bool can_hold_upper_layer(const std::filesystem::path& directory) {
  const std::filesystem::path trial = directory / "trial";
  const std::filesystem::path place = trial / "lower";
  const bool mounted = mount_overlay(place, {place, trial / "upper", trial / "work"}) == 0;
  const bool writable = mounted && access(place.c_str(), W_OK) == 0;
  if (mounted) umount2(place.c_str(), MNT_DETACH);
  std::filesystem::remove_all(trial);
  return writable;
}

MemoryDisk::MemoryDisk(std::filesystem::path place) : place_{std::move(place)} {
  checked(mount("none", place_.c_str(), "tmpfs", MS_NODEV | MS_NOSUID, "mode=755"), "mounting tmpfs");
}

MemoryDisk::~MemoryDisk() {
  umount2(place_.c_str(), MNT_DETACH);
}

}  // namespace tools::live
