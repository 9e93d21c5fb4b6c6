// A file whose state is the host's. The program holds the reading end of a pipe, which is readable when the file is: so
// epoll works as ever.
#pragma once

#include "sim/kernel/files/descriptors.hpp"

namespace tools::program {

class HostFile : public File {
 public:
  // The call returns a new descriptor for the file. Its flags are O_NONBLOCK and O_CLOEXEC.
  static Outcome give(const Call& call, const std::shared_ptr<HostFile>& file);

  Outcome read(const Call& call) final;
  Outcome write(const Call& /*call*/) final { return Answer{-EINVAL}; }
  short poll(const Call& call, const Descriptor& file, short events) final;

  // For a file that becomes readable unseen. See Process::polled_files.
  virtual void refresh(const Call& /*call*/) {}
  [[nodiscard]] bool is_closed() const { return events_now(writer_, 0) != 0; }

 protected:
  explicit HostFile(std::size_t least_read) : least_read_{least_read} {}

  // What a read gets. Empty: the room is too small. REQUIRES: it is readable.
  virtual std::string take(const Call& call, std::size_t room) = 0;
  void set_readable(bool readable, bool anew = false);  // `anew`: an edge for epoll, even if it was readable

 private:
  std::size_t least_read_;
  Descriptor writer_;
  bool readable_ = false;
};

// The file of the call's first argument; null if it is of another kind.
template <class Kind>
Kind* file_as(const Call& call) {
  return dynamic_cast<Kind*>(file_of(call).object.get());
}

inline Answer wrong_file(const Call& call) {
  return {file_of(call).file ? -EINVAL : -EBADF};
}

}  // namespace tools::program
