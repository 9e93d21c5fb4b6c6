// The files that a program has created in /dev/shm: semaphores and shared memory with a name. That folder belongs to
// all programs of the machine, and a program that is killed cannot tidy up: its next run would find them.
#pragma once

#include <sys/stat.h>

#include <string_view>
#include <utility>
#include <vector>

namespace tools::program {

class SharedMemory {
 public:
  static constexpr std::string_view kFolder = "/dev/shm/";

  SharedMemory() = default;
  ~SharedMemory();  // removes them
  SharedMemory(const SharedMemory&) = delete;
  SharedMemory& operator=(const SharedMemory&) = delete;

  void add(const struct stat& file) { created_.emplace_back(file.st_dev, file.st_ino); }

 private:
  std::vector<std::pair<dev_t, ino_t>> created_;  // not their names: semaphores get another one
};

}  // namespace tools::program
