// A regular file of a node, as the host reads and restores it. All of this throws BadInput if the real disk fails.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include <string>

#include "sim/kernel/disk/byte_ranges.hpp"
#include "sim/kernel/tracee/descriptor.hpp"

namespace tools::program {

// To go on would show the program a disk that the scenario does not describe.
void need_real_disk(bool worked);

class RealFile {
 public:
  // Whatever its permissions are. While it is open only for reading, it can still be executed.
  explicit RealFile(const std::string& path, int mode = O_RDONLY);

  [[nodiscard]] RealFile reopened(int mode) const;
  [[nodiscard]] struct stat status() const;
  [[nodiscard]] off_t size() const { return status().st_size; }
  [[nodiscard]] std::string path() const;                 // that it has, or had last
  [[nodiscard]] std::string read(ByteRange range) const;  // with zeros beyond its end
  // From `from` to there it has only zeros. How far that goes depends on the real file system.
  [[nodiscard]] off_t end_of_hole(off_t from) const;
  void write(off_t at, std::string_view bytes) const;
  void resize(off_t size) const;

 private:
  Descriptor file_;
};

}  // namespace tools::program
