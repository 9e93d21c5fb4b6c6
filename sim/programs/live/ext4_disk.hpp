// A file system of its own for a live node, which can lose power. Only root can have one.
#pragma once

#include <filesystem>

#include "core/base/bad_input.hpp"
#include "sim/programs/live/child.hpp"

namespace tools::live {

// A container has only the device files that existed at its start.
struct NoLoopDevice : BadInput {
  using BadInput::BadInput;
};

// All functions throw BadInput.
class Ext4Disk {
 public:
  Ext4Disk(std::filesystem::path place, const std::string& mkfs);
  ~Ext4Disk();
  Ext4Disk(const Ext4Disk&) = delete;
  Ext4Disk& operator=(const Ext4Disk&) = delete;

  void sync() const;
  void lose_power() const;  // from now on, nothing reaches the device
  void recover() const;     // REQUIRES: no machine uses it any more

 private:
  [[nodiscard]] Descriptor open_root() const;
  void mount_device() const;

  std::filesystem::path place_;
  std::string device_;
  Descriptor loop_;  // the device is freed when this and the mount are gone
};

}  // namespace tools::live
