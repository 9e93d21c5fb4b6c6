// A write or sync of kernel AIO that the disk has not finished yet: see disk/async_io.hpp.
#pragma once

#include <linux/aio_abi.h>

#include "sim/kernel/state/file.hpp"

namespace tools::program {

struct AsyncRequest {
  Process* process = nullptr;
  Address context = 0;
  iocb asked{};
  io_event completion{};
  SharedFile file{};
  SharedFile counter{};  // its eventfd, or null
  SyncWait sync{};       // what it makes durable
  bool begun = false;    // false: the disk hangs
};

}  // namespace tools::program
