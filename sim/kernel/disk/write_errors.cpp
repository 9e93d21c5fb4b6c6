#include "sim/kernel/disk/write_errors.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <csignal>
#include <filesystem>

namespace tools::program {

// The mark is the signal for asynchronous input, which a regular file never sends. Like the error, it belongs to the
// open file, so it follows dup() and fork(), and ends with the last close().
void report_write_error(const Machine& machine, ino_t inode) {
  for (const Process* const process : machine.threads.processes()) {
    std::error_code ended;
    for (const auto& entry :
         std::filesystem::directory_iterator{"/proc/" + std::to_string(process->id) + "/fd", ended}) {
      const Descriptor file = copy_file(*process, std::stoi(entry.path().filename()));
      struct stat about {};
      if (fstat(file.get(), &about) == 0 && S_ISREG(about.st_mode) && about.st_ino == inode)
        fcntl(file.get(), F_SETSIG, SIGIO);
    }
  }
}

bool take_write_error(const Descriptor& file) {
  return fcntl(file.get(), F_GETSIG) == SIGIO && fcntl(file.get(), F_SETSIG, 0) == 0;
}

}  // namespace tools::program
