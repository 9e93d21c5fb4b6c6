#include "sim/programs/live/ext4_disk.hpp"

#include <fcntl.h>
#include <linux/loop.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/stat.h>

#include <cstring>

#include "sim/programs/computer/computers.hpp"
#include "sim/programs/live/host.hpp"

namespace tools::live {

Ext4Disk::Ext4Disk(std::filesystem::path place, const std::string& mkfs) : place_{std::move(place)} {
  const std::string image = place_ / "image";
  const CommandResult made =
      run_command({mkfs, "-q", "-J", "size=32", "-E", "lazy_journal_init=1", image, "8G"}, place_, [] {});
  if (made.code != 0) throw BadInput("live: mkfs.ext4: " + made.output);
  const Descriptor file{checked(open(image.c_str(), O_RDWR | O_CLOEXEC), image)};
  std::filesystem::remove(image);
  const Descriptor control{checked(open("/dev/loop-control", O_RDWR | O_CLOEXEC), "/dev/loop-control")};
  loop_config config{};
  config.fd = static_cast<std::uint32_t>(file.get());
  config.info.lo_flags = LO_FLAGS_AUTOCLEAR;
  int result = 0;
  do {  // another process may be quicker
    device_ = "/dev/loop" + std::to_string(checked(ioctl(control.get(), LOOP_CTL_GET_FREE), "a loop device"));
    loop_ = Descriptor{open(device_.c_str(), O_RDWR | O_CLOEXEC)};
    if (!loop_) throw NoLoopDevice(device_ + ": " + std::strerror(errno));
    result = ioctl(loop_.get(), LOOP_CONFIGURE, &config);
  } while (result < 0 && errno == EBUSY);
  checked(result, device_);
  mount_device();
}

Ext4Disk::~Ext4Disk() {
  umount2(place_.c_str(), MNT_DETACH);
}

void Ext4Disk::mount_device() const {
  checked(mount(device_.c_str(), place_.c_str(), "ext4", MS_NODEV | MS_NOSUID, "noinit_itable"), "mounting ext4");
}

// Never another file system: to shut that down would stop the real machine.
Descriptor Ext4Disk::open_root() const {
  Descriptor root{checked(open(place_.c_str(), O_RDONLY | O_CLOEXEC), place_)};
  struct stat directory {};
  struct stat device {};
  if (fstat(root.get(), &directory) != 0 || fstat(loop_.get(), &device) != 0 || directory.st_dev != device.st_rdev)
    throw BadInput("live: the disk of a node is not mounted");
  return root;
}

void Ext4Disk::sync() const {
  checked(syncfs(open_root().get()), "syncfs");
}

// EXT4_IOC_SHUTDOWN, with EXT4_GOING_FLAGS_NOLOGFLUSH.
void Ext4Disk::lose_power() const {
  std::uint32_t without_flush = 2;
  checked(ioctl(open_root().get(), _IOR('X', 125, std::uint32_t), &without_flush), "shutting down ext4");
}

// The device is busy until the last user of the old mount has gone.
void Ext4Disk::recover() const {
  constexpr int kMostMilliseconds = 10'000;
  checked(umount2(place_.c_str(), MNT_DETACH), "unmounting ext4");
  for (int waited = 0; !Descriptor{open(device_.c_str(), O_RDONLY | O_EXCL | O_CLOEXEC)}; ++waited) {
    if (waited == kMostMilliseconds) throw BadInput("live: " + device_ + " stays busy");
    usleep(1'000);
  }
  checked(ioctl(loop_.get(), BLKFLSBUF), "dropping the cache of " + device_);
  mount_device();
}

}  // namespace tools::live
