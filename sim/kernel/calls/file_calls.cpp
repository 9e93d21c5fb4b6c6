// Calls on a descriptor, which its File answers.
#include <sys/syscall.h>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/files/inotify_file.hpp"
#include "sim/kernel/files/stream_file.hpp"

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

// recv(), accept() and their relatives.
Outcome read_socket(const Call& call) {
  return S_ISSOCK(file_of(call).about.st_mode) ? read_file(call) : MakeCall{};
}

Outcome send_message(const Call& call) {
  return S_ISSOCK(file_of(call).about.st_mode) ? write_file(call) : MakeCall{};
}

// close(), close_range(), dup2() and dup3().
Outcome close_between(const Call& call) {
  if (std::ranges::any_of(call.machine.file_times->watchers().all(), &InotifyQueue::watches_removed))
    after_call(call, [&machine = call.machine](long /*result*/) { tell_watchers_of_closing(machine); });
  const auto last = static_cast<unsigned>(call.number(call.which() == SYS_close ? 0 : 1));
  return close_files(call, call.which() == SYS_close_range ? static_cast<unsigned>(call.number(0)) : last, last);
}

bool has_come(const Call& call, const FileWait& wait) {
  const SharedFile file = call.thread.file ? call.thread.file : file_at(call, call.number(0));
  return file->poll(call, wait.events) != 0 || wakes_writer(call, *file, wait);
}

Outcome control_file(const Call& call) {
  return file_of(call).object->control(call);
}

// With a file whose bytes are the host's, programs fall back to plain calls.
Outcome copy_between(const Call& call) {
  const auto [from, to] = ends_of(call);
  bool waits = (call.number(Role::flags) & SPLICE_F_NONBLOCK) == 0;
  for (const SharedFile& end : {from, to}) {
    if (!end->file) return Answer{-EBADF};
    if (call.machine.files.contains(key_of(end->about)) || S_ISCHR(end->about.st_mode)) return Answer{-EINVAL};
    waits = waits && (fcntl(end->file.get(), F_GETFL) & O_NONBLOCK) == 0;
  }
  note_file(call, real_path(*to));
  if (call.which() == SYS_copy_file_range) return MakeCall{};
  call.thread.file = to;
  const long result = from->poll(call, POLLIN) != 0 ? attempt_without_waiting(call) : -EAGAIN;
  if (result != -EAGAIN || !waits) return Answer{result};
  return retry({"input and room for it"});
}

}  // namespace tools::program
