#include "sim/kernel/files/stream_file.hpp"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <climits>

#include "sim/kernel/files/descriptors.hpp"
#include "sim/kernel/state/signals.hpp"

namespace tools::program {
namespace {

template <class T>
T socket_option(const Call& call, int name) {
  T value{};
  socklen_t size = sizeof value;
  if (S_ISSOCK(file_of(call).about.st_mode)) getsockopt(file_of(call).file.get(), SOL_SOCKET, name, &value, &size);
  return value;
}

int unread_bytes(const OpenFile& open) {
  int count = 0;
  ioctl(open.file.get(), FIONREAD, &count);
  return count;
}

int unsent_bytes(const OpenFile& open) {
  int count = 0;
  ioctl(open.file.get(), TIOCOUTQ, &count);
  return count;
}

// With the timeout of a socket.
Wait timed(const Call& call, Wait wait, short events) {
  wait.answer = call.thread.transferred > 0 ? static_cast<long>(call.thread.transferred) : -EAGAIN;
  return with_socket_timeout(call, std::move(wait),
                             socket_option<timeval>(call, events == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO));
}

// Until the file is ready; the call is made then. One that must not wait is made soon, and fails.
Outcome wait_for_file(const Call& call, short events) {
  if (file_of(call).poll(call, events) != 0) return MakeCall{};
  if (must_not_wait(call)) return end_in_vain(call, {.what = FileWait{events}, .at_end = Resume::make_call});
  const int wrong_end = events == POLLIN ? O_WRONLY : O_RDONLY;
  if ((fcntl(file_of(call).file.get(), F_GETFL) & O_ACCMODE) == wrong_end) return MakeCall{};
  if (call.which() == SYS_read && call.argument(2) == 0) return MakeCall{};
  return timed(call, {.what = FileWait{events}}, events);
}

// The call becomes one for the next piece, without the address and the ancillary data of the first.
void skip_transferred(const Call& call, const std::vector<MemoryPart>& parts, short events) {
  std::size_t skip = call.thread.transferred;
  auto part = parts.begin();
  for (; skip >= part->size; ++part) skip -= part->size;
  const long on_socket = events == POLLIN ? SYS_recvfrom : SYS_sendto;
  call.change_to(S_ISSOCK(file_of(call).about.st_mode) ? on_socket : SYS_write,
                 {call.argument(0), part->at + skip, part->size - skip, MSG_NOSIGNAL});
}

// For a call that waits until it has transferred all its bytes.
Outcome transfer_in_pieces(const Call& call, short events) {
  const std::vector<MemoryPart> parts = memory_of(call);
  std::size_t& done = call.thread.transferred;
  if (done > 0 && done >= size_of(parts)) return Answer{static_cast<long>(done)};  // the list has changed meanwhile
  do {
    if (done > 0) skip_transferred(call, parts, events);
    const long result = attempt_without_waiting(call);
    if (result == -EAGAIN) {
      Wait wait = retry({"room at the receiver"});  // of a datagram: poll() does not know where it goes
      const bool writes_stream = events == POLLOUT && socket_option<int>(call, SO_TYPE) == SOCK_STREAM;
      if (file_of(call).poll(call, events) == 0)
        wait.what = FileWait{events, writes_stream ? unread_bytes(file_of(call)) : -1, unsent_bytes(file_of(call))};
      return timed(call, std::move(wait), events);
    }
    if (result == -EPIPE && done > 0) socket_option<int>(call, SO_ERROR);  // the writer that waited has taken it
    if (result <= 0) return Answer{done > 0 ? static_cast<long>(done) : result};
    done += static_cast<std::size_t>(result);
    ++call.machine.changes;
  } while (done < size_of(parts));
  return Answer{static_cast<long>(done)};
}

// `fits`: so many bytes are taken at once if the file is ready.
Outcome write_stream(const Call& call, std::size_t fits) {
  if (call.thread.transferred > 0) return transfer_in_pieces(call, POLLOUT);
  if (size_of(memory_of(call)) <= fits && file_of(call).poll(call, POLLOUT) != 0) return MakeCall{};
  return must_not_wait(call) ? wait_for_file(call, POLLOUT) : transfer_in_pieces(call, POLLOUT);
}

}  // namespace

long attempt_without_waiting(const Call& call) {
  const int file = file_of(call).file.get(), flags = fcntl(file, F_GETFL);
  fcntl(file, F_SETFL, flags | O_NONBLOCK);
  const long result = attempt(call);
  fcntl(file, F_SETFL, flags);
  return result;
}

bool wakes_writer(const Call& call, const OpenFile& open, const FileWait& wait) {
  if (wait.unsent > 0 && unsent_bytes(open) < wait.unsent && has_deliverable_signal(call.thread.id)) return true;
  return wait.unread >= 0 &&
         (unread_bytes(open) > wait.unread || send(open.file.get(), "", 0, MSG_DONTWAIT | MSG_NOSIGNAL) < 0);
}

Outcome EventFile::read(const Call& call) {
  return wait_for_file(call, POLLIN);
}

Outcome EventFile::write(const Call& call) {
  return wait_for_file(call, POLLOUT);
}

Outcome EventFile::control(const Call& call) {
  constexpr unsigned kProcessInfo = 0xff0b;  // PIDFD_GET_INFO of Linux 6.13, with any size
  struct Info {
    std::uint64_t mask, cgroup;
    pid_t thread, process, parent;
    std::array<uid_t, 8> users_and_groups;
    int status;
  };
  if ((call.argument(1) & 0xffff) != kProcessInfo) return MakeCall{};
  if (make_now(call) != 0) return CallMade{};
  auto info = read_value<Info>(call.thread.id, call.argument(2));
  if (const Process* const process = call.machine.threads.find_real_process(info.process)) {
    const Thread* const thread = call.machine.threads.find(info.thread);
    info.thread = thread != nullptr ? thread->shown_id : process->shown_id;
    info.process = process->shown_id;
    info.parent = process->parent != nullptr ? process->parent->shown_id : 1;
    if (call.machine.is_server()) info.users_and_groups.fill(kUserId);
  }
  info.cgroup = std::min<std::uint64_t>(info.cgroup, 1);  // the root
  return CallMade{answer_with(call, 2, info).value};
}

Outcome Pipe::read(const Call& call) {
  // A FIFO that has never had a writer is at its end, though poll() does not say so.
  if (call.machine.has_fifo && file_of(call).poll(call, POLLIN) == 0 && !must_not_wait(call))
    if (const long result = attempt_without_waiting(call); result != -EAGAIN) return Answer{result};
  return wait_for_file(call, POLLIN);
}

Outcome Pipe::write(const Call& call) {
  return write_stream(call, PIPE_BUF);
}

Outcome RealSocket::read(const Call& call) {
  const bool wants_all =
      (call.number(Role::flags) & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL && call.which() != SYS_recvmmsg;
  if (wants_all && !must_not_wait(call) && socket_option<int>(call, SO_TYPE) == SOCK_STREAM)
    return transfer_in_pieces(call, POLLIN);
  if (call.which() == SYS_recvmmsg) call.argument(3) |= MSG_WAITFORONE;
  return wait_for_file(call, POLLIN);
}

Outcome RealSocket::write(const Call& call) {
  constexpr std::size_t kLeastPiece = 2048;  // under half of the least send buffer
  const bool may_have_address = call.which() == SYS_sendmsg || (call.which() == SYS_sendto && call.argument(4) != 0);
  return write_stream(call, may_have_address ? 0 : kLeastPiece);
}

Outcome RealSocket::connect(const Call& call) {
  if (must_not_wait(call)) return MakeCall{};
  if (const long result = attempt_without_waiting(call); result != -EAGAIN) return Answer{result};
  return timed(call, retry({"room in a backlog"}), POLLOUT);
}

}  // namespace tools::program
