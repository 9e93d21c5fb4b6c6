// Calls on a descriptor, which its File answers.
#include <sys/syscall.h>

#include "sim/process/calls/handlers.hpp"

namespace tools::program {

Outcome read_file(const Call& call) {
  if (call.program().streams.feed()) {
    call.program().idle.reset();
    ++call.machine.changes;
  }
  return file_of(call).object->read(call);
}

// pread() and its relatives never wait.
Outcome read_file_at(const Call& call) {
  return S_ISCHR(file_of(call).about.st_mode) ? file_of(call).object->read(call) : MakeCall{};
}

Outcome write_file(const Call& call) {
  return file_of(call).object->write(call);
}

Outcome send_message(const Call& call) {
  return S_ISSOCK(file_of(call).about.st_mode) ? write_file(call) : MakeCall{};
}

// close(), close_range(), dup2() and dup3().
Outcome close_between(const Call& call) {
  const auto last = static_cast<unsigned>(call.number(call.which() == SYS_close ? 0 : 1));
  return close_files(call, call.which() == SYS_close_range ? static_cast<unsigned>(call.number(0)) : last, last);
}

bool has_come(const Call& call, const FileWait& wait) {
  const SharedFile file = call.thread.file ? call.thread.file : file_at(call, call.number(0));
  return file->poll(call, wait.events) != 0;
}

Outcome control_file(const Call& call) {
  return file_of(call).object->control(call);
}

}  // namespace tools::program
