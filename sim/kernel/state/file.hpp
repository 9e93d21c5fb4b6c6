// What a descriptor refers to. The real kernel keeps each process's table of descriptors, so it counts dup, fork and
// close. The host knows a file by its inode.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include <memory>
#include <string_view>
#include <utility>

#include "sim/kernel/state/wait.hpp"
#include "sim/kernel/tracee/descriptor.hpp"

namespace tools::program {

struct Call;

// One class for each kind; most are in files/. By default the real kernel answers.
class File {
 public:
  virtual ~File() = default;

  [[nodiscard]] virtual std::string_view kind() const = 0;
  // These get calls whose first argument is the descriptor: read(), write(), their relatives, and ioctl().
  virtual Outcome read(const Call& /*call*/) { return MakeCall{}; }
  virtual Outcome write(const Call& /*call*/) { return MakeCall{}; }
  virtual Outcome control(const Call& /*call*/) { return MakeCall{}; }
  // What poll() would say to the thread of this call.
  virtual short poll(const Call& /*call*/, const Descriptor& file, short events) { return events_now(file, events); }

  static short events_now(const Descriptor& file, short events) {
    pollfd one{file.get(), events, 0};
    return ::poll(&one, 1, 0) > 0 ? one.revents : short{};
  }
};

struct OpenFile {
  Descriptor file;  // empty: the program has no such descriptor
  struct stat about {};
  std::shared_ptr<File> object{};

  [[nodiscard]] short poll(const Call& call, short events) const { return object->poll(call, file, events); }
};
using SharedFile = std::shared_ptr<const OpenFile>;

using FileKey = std::pair<dev_t, ino_t>;
inline FileKey key_of(const struct stat& file) {
  return {file.st_dev, file.st_ino};
}

inline std::string path_in_host(const Descriptor& file) {
  return "/proc/self/fd/" + std::to_string(file.get());
}

// With a position and a mode of its own. It does not wait for the other end of a pipe.
inline Descriptor reopen(const Descriptor& file, int mode) {
  return Descriptor{open(path_in_host(file).c_str(), mode | O_NONBLOCK | O_CLOEXEC)};
}

}  // namespace tools::program
