#include "sim/kernel/files/host_file.hpp"

#include <fcntl.h>
#include <sys/syscall.h>

namespace tools::program {

Outcome HostFile::give(const Call& call, const std::shared_ptr<HostFile>& file) {
  const int flags = call.number(Role::flags);
  if ((flags & ~(O_NONBLOCK | O_CLOEXEC)) != 0) return Answer{-EINVAL};
  std::erase_if(call.machine.files, [](const auto& entry) {
    const auto* const other = dynamic_cast<const HostFile*>(entry.second.get());
    return other != nullptr && other->is_closed();
  });

  call.change_to(SYS_pipe2, {VirtualClock::scratch(), static_cast<RegisterValue>(flags)});
  if (const long failed = attempt(call); failed != 0) return Answer{failed};
  const auto [reader, writer] = read_value<std::array<int, 2>>(call.thread.id, VirtualClock::scratch());
  file->writer_ = copy_file(call.process(), writer);
  struct stat about {};
  fstat(file->writer_.get(), &about);
  fcntl(file->writer_.get(), F_SETPIPE_SZ, 1);  // a user's pipes have a limit together
  call.machine.files[key_of(about)] = file;
  call.change_to(SYS_close, {static_cast<RegisterValue>(writer)});
  make_now(call);
  return CallMade{reader};
}

Outcome HostFile::read(const Call& call) {
  const std::vector<MemoryPart> parts = memory_of(call);
  if (size_of(parts) < least_read_) return Answer{-EINVAL};
  refresh(call);
  if (!readable_) {
    Wait wait{.what = FileWait{POLLIN}, .answer = -EAGAIN, .when_ready = Resume::handle_again};
    return must_not_wait(call) ? end_in_vain(call, std::move(wait)) : wait;
  }
  const std::string bytes = take(call, size_of(parts));
  if (bytes.empty()) return Answer{-EINVAL};
  return Answer{scatter(call, parts, bytes) ? std::ssize(bytes) : -EFAULT};
}

short HostFile::poll(const Call& call, const Descriptor& /*file*/, short events) {
  refresh(call);
  return static_cast<short>(readable_ ? events & POLLIN : 0);
}

void HostFile::set_readable(bool readable, bool anew) {
  if (anew) set_readable(false);
  if (readable == readable_) return;
  char byte = 0;
  if (readable)
    readable_ = !is_closed() && ::write(writer_.get(), &byte, 1) == 1;
  else
    readable_ = ::read(reopen(writer_, O_RDONLY).get(), &byte, 1) != 1;
}

}  // namespace tools::program
