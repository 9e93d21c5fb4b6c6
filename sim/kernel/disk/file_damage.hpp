// The faults `flip_bit` and `cut_file`. They change a file on the disk and in the cache alike.
#pragma once

#include "sim/kernel/disk/disk_records.hpp"
#include "sim/kernel/disk/node_directory.hpp"

namespace tools::program {

// False: no file fits.
bool damage_file(NodeDirectory& directory, DiskRecords& records, const sim::DiskFault& fault);

}  // namespace tools::program
