#include "sim/process/kernel/shared_memory.hpp"

#include <algorithm>
#include <filesystem>

namespace tools::program {

SharedMemory::~SharedMemory() {
  if (created_.empty()) return;
  std::error_code error;  // nobody can do anything about it
  for (const auto& entry : std::filesystem::directory_iterator(kFolder, error)) {
    struct stat file {};
    if (lstat(entry.path().c_str(), &file) == 0 &&
        std::ranges::find(created_, std::pair(file.st_dev, file.st_ino)) != created_.end())
      std::filesystem::remove(entry.path(), error);
  }
}

}  // namespace tools::program
