// The files of a node whose run is over, as the first disk of that node in other runs.
#pragma once

#include "sim/kernel/disk/identities.hpp"
#include "sim/kernel/disk/private_copies.hpp"
#include "sim/kernel/state/file_times.hpp"

namespace tools::program {

struct DiskImage {
  std::filesystem::path directory;
  PrivateCopies copies;
  FileIdentities identities;
  std::shared_ptr<const FileTimes> times;

  // A copy would lose nothing, such as a hard link or a named pipe, and would not take long.
  [[nodiscard]] bool can_be_copied() const;
};

}  // namespace tools::program
