// Reading, writing, and waiting for files. Files stay real; but a call that would wait in the kernel waits with the
// host.
#include <fcntl.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/uio.h>

#include <algorithm>
#include <bitset>
#include <cerrno>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/process/calls/calls.hpp"
#include "sim/process/kernel/signals.hpp"

namespace tools::program {
namespace {

constexpr long kEpollWaitWithTimespec = 441;  // SYS_epoll_pwait2, which older headers lack
constexpr int kMostSelected = 16'384;         // descriptors; Ruby and Perl go beyond FD_SETSIZE
constexpr std::size_t kMaxRandomBytes = 1 << 20;
constexpr std::size_t kMaxWrittenBytes = 1 << 30;  // of one part
constexpr std::size_t kMaxTakenBytes = 32 << 20;   // of one call

bool is_ready(const Descriptor& file, short events) {
  pollfd one{file.get(), events, 0};
  return !file || poll(&one, 1, 0) != 0;
}

// Until the file is ready; the call is made then. One that must not wait is made soon, and fails.
Outcome wait_for_file(const Call& call, short events, bool must_not_wait) {
  Wait wait{.at_end = Resume::make_call, .ready = [&process = call.process(), number = call.number(0), events] {
              return is_ready(file_at(process, number)->file, events);
            }};
  if (must_not_wait) return end_in_vain(call, std::move(wait));
  return wait;
}

bool is_random(const struct stat& about) {
  return S_ISCHR(about.st_mode) && (about.st_rdev == makedev(1, 8) || about.st_rdev == makedev(1, 9));
}

Outcome read_random_bytes(const Call& call) {
  std::size_t count = 0;
  for (const MemoryPart& part : memory_of(call)) {
    std::string bytes(std::min(part.size, kMaxRandomBytes - count), '\0');
    for (char& one : bytes) one = static_cast<char>(call.machine.random.next());
    write_memory(call.thread.id, part.at, bytes.data(), bytes.size());
    count += bytes.size();
  }
  return Answer{static_cast<long>(count)};
}

// recv() and its relatives can be told not to wait.
bool must_not_wait(const Call& call, const Descriptor& file) {
  const std::uint64_t number = call.thread.call.orig_rax;
  if ((fcntl(file.get(), F_GETFL) & O_NONBLOCK) != 0) return true;
  if (number == SYS_recvmsg) return (call.argument(2) & MSG_DONTWAIT) != 0;
  return (number == SYS_recvfrom || number == SYS_recvmmsg) && (call.argument(3) & MSG_DONTWAIT) != 0;
}

Outcome read_file(const Call& call) {
  if (call.machine.streams.feed()) call.machine.idle.reset();
  const auto& [file, about] = file_of(call);
  if (!file) return MakeCall{};
  if (is_random(about)) return read_random_bytes(call);
  if (S_ISREG(about.st_mode) || is_ready(file, POLLIN)) return MakeCall{};
  return wait_for_file(call, POLLIN, must_not_wait(call, file));
}

// pread() and its relatives never wait.
Outcome read_file_at(const Call& call) {
  return is_random(file_of(call).about) ? read_random_bytes(call) : MakeCall{};
}

// No value: the program has no such memory. It may pass any size, such as -1.
std::optional<std::string> written_text(const Call& call) {
  std::string text;
  for (const MemoryPart& part : memory_of(call)) {
    const std::size_t before = text.size();
    if (part.size > kMaxWrittenBytes) return std::nullopt;
    text.resize(std::min(before + part.size, kMaxTakenBytes));
    if (!read_memory(call.thread.id, part.at, text.data() + before, text.size() - before)) return std::nullopt;
  }
  return text;
}

Outcome write_file(const Call& call) {
  const auto& [file, about] = file_of(call);
  if (!file) return MakeCall{};
  if (call.machine.streams.is_log(about)) call.machine.streams.bound_log();
  if (S_ISREG(about.st_mode)) return change_file(call);
  if (call.machine.streams.is_output(about)) {
    const std::optional<std::string> text = written_text(call);
    if (!text) return Answer{-EFAULT};
    call.machine.streams.print(*text);
    call.machine.idle.reset();
    return Answer{static_cast<long>(text->size())};
  }
  if (is_ready(file, POLLOUT)) return MakeCall{};
  return wait_for_file(call, POLLOUT, must_not_wait(call, file));
}

// Where a call has the signals that it blocks while it waits, in place of those that the thread blocks; 0: nowhere.
Address signal_mask(const Call& call) {
  switch (call.thread.stopped.orig_rax) {
    case SYS_ppoll:
      return call.argument(3);
    case SYS_pselect6:
      return call.argument(5) == 0 ? 0 : read_value<Address>(call.thread.id, call.argument(5));
    case SYS_epoll_pwait:
    case kEpollWaitWithTimespec:
      return call.argument(4);
    default:
      return 0;
  }
}

// The common part of poll(), select() and epoll_wait(). `collect` makes the call in the host, which saves the thread a
// stop; `clear` writes that nothing is ready. The caller has set the call's own timeout to 0, for when the kernel makes
// it.
Outcome wait_for_any(const Call& call, core::Duration timeout, std::function<long()> collect,
                     std::function<void()> clear) {
  Machine& machine = call.machine;
  const Address mask = signal_mask(call);
  // Only the kernel can change the thread's own mask, so it makes the call if a signal has to be taken.
  auto ready = [&thread = call.thread, mask, files = std::move(collect)] {
    thread.answer = files();
    return thread.answer != 0 ||
           (mask != 0 && read_signals(thread.id).deliverable(read_value<std::uint64_t>(thread.id, mask)) != 0);
  };
  machine.streams.feed();
  if (ready()) {
    machine.idle.reset();
    return call.thread.answer != 0 ? Outcome{Answer{call.thread.answer}} : MakeCall{};
  }
  Wait wait{.until = after(machine.clock.now(), timeout),
            .on_timeout = std::move(clear),
            .ready = std::move(ready),
            .interruptible = mask == 0};
  if (timeout.ns <= 0) return end_in_vain(call, std::move(wait));
  if (machine.on_terminal) machine.idle.reset();  // it sleeps, so its earlier looks were no busy loop
  return wait;
}

// For a call that takes a pointer to its timeout: `argument` becomes one to 0, unless `timeout` is that. When the call
// returns, the program's own timeout is the time that is left.
void point_to_zero(const Call& call, int argument, core::Duration timeout) {
  if (timeout.ns == 0) return;
  if (timeout < core::Duration::forever())
    after_call(call, [call, at = call.argument(argument), until = call.machine.clock.now() + timeout](long) {
      const std::int64_t left = std::max<std::int64_t>((until - call.machine.clock.now()).ns, 0);
      const std::int64_t unit = call.thread.stopped.orig_rax == SYS_select ? 1'000 : 1;
      write_value(call.thread.id, at, std::array{left / 1'000'000'000, left % 1'000'000'000 / unit});
    });
  call.argument(argument) = VirtualClock::zeros();
}

core::Duration from_milliseconds(int ms) {
  return ms < 0 ? core::Duration::forever() : core::Duration::ms(ms);
}

// As poll() without a timeout.
long poll_in_host(const Call& call, std::vector<pollfd>& files) {
  for (pollfd& one : files) {
    const SharedFile open = file_at(call.process(), one.fd);
    const Descriptor& file = open->file;
    pollfd own{file.get(), one.events, static_cast<short>(one.fd < 0 ? 0 : POLLNVAL)};
    const auto simulates = [&](CallLayer* layer) { return layer->poll(own, open->about); };
    if (file && std::ranges::none_of(call.machine.layers, simulates)) poll(&own, 1, 0);
    one.revents = own.revents;
  }
  return std::ranges::count_if(files, [](const pollfd& one) { return one.revents != 0; });
}

Outcome poll_files(const Call& call) {
  const bool in_ms = call.thread.call.orig_rax == SYS_poll;
  const core::Duration timeout =
      in_ms ? from_milliseconds(call.number(2)) : read_duration(call.thread.id, call.argument(2));
  std::vector<pollfd> files(std::min<std::uint64_t>(call.argument(1), 1 << 16));
  const std::size_t size = files.size() * sizeof(pollfd);
  const Address at = call.argument(0);
  if (!read_memory(call.thread.id, at, files.data(), size)) return Answer{-EFAULT};
  if (in_ms)
    call.argument(2) = 0;
  else
    point_to_zero(call, 2, timeout);
  return wait_for_any(
      call, timeout,
      [call, at, size, files]() mutable {
        const long ready = poll_in_host(call, files);
        return ready == 0 || write_memory(call.thread.id, at, files.data(), size) ? ready : -EFAULT;
      },
      [id = call.thread.id, at, size, files]() mutable {
        for (pollfd& one : files) one.revents = 0;
        write_memory(id, at, files.data(), size);
      });
}

core::Duration select_timeout(const Call& call) {
  const Address at = call.argument(4);
  if (at == 0 || call.thread.call.orig_rax != SYS_select) return read_duration(call.thread.id, at);
  const auto [seconds, us] = read_value<std::array<std::int64_t, 2>>(call.thread.id, at);  // a timeval
  return core::Duration::s(std::min<std::int64_t>(seconds, 1 << 30)) + core::Duration::us(us);
}

// What each set of select() asks for.
constexpr std::array<short, 3> kEvents = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};

long select_in_host(const Call& call, std::vector<pollfd>& files, const std::array<Address, 3>& sets,
                    std::size_t size) {
  if (poll_in_host(call, files) == 0) return 0;
  std::array<std::bitset<kMostSelected>, 3> ready;
  long count = 0;
  for (const pollfd& one : files) {
    if (one.revents == POLLNVAL) return -EBADF;
    for (std::size_t i = 0; i < sets.size(); ++i)
      if (one.events == kEvents[i] && (one.revents & one.events) != 0)
        ready[i].set(static_cast<std::size_t>(one.fd)), ++count;
  }
  for (std::size_t i = 0; i < sets.size(); ++i)
    if (count > 0 && sets[i] != 0) write_memory(call.thread.id, sets[i], &ready[i], size);
  return count;
}

Outcome select_files(const Call& call) {
  const int count = std::clamp(call.number(0), 0, kMostSelected);
  const std::size_t size = (static_cast<std::size_t>(count) + 63) / 64 * 8;
  const std::array<Address, 3> sets = {call.argument(1), call.argument(2), call.argument(3)};
  std::vector<pollfd> files;
  for (std::size_t i = 0; i < sets.size(); ++i) {
    std::bitset<kMostSelected> set;
    if (sets[i] != 0) read_memory(call.thread.id, sets[i], &set, size);
    for (int file = 0; file < count; ++file)
      if (set[static_cast<std::size_t>(file)]) files.push_back({file, kEvents[i], 0});
  }
  const core::Duration timeout = select_timeout(call);
  point_to_zero(call, 4, timeout);
  return wait_for_any(
      call, timeout, [call, sets, size, files]() mutable { return select_in_host(call, files, sets, size); },
      [id = call.thread.id, sets, size] {
        const std::bitset<kMostSelected> none;
        for (const Address set : sets)
          if (set != 0) write_memory(id, set, &none, size);
      });
}

Outcome wait_for_events(const Call& call) {
  core::Duration timeout = from_milliseconds(call.number(3));
  if (call.thread.call.orig_rax == kEpollWaitWithTimespec) {
    timeout = read_duration(call.thread.id, call.argument(3));
    call.change_to(SYS_epoll_pwait);
  }
  call.argument(3) = signal_mask(call) == 0 ? 0 : 1;  // with 0 the kernel does not look for signals
  return wait_for_any(
      call, timeout,
      [call, file = file_at(call.process(), call.number(0))]() -> long {
        std::array<epoll_event, 1024> events;
        const int count = epoll_wait(file->file.get(), events.data(), std::min<int>(call.number(2), events.size()), 0);
        if (count < 0) return -errno;
        return write_memory(call.thread.id, call.argument(1), events.data(),
                            static_cast<std::size_t>(count) * sizeof(epoll_event))
                   ? count
                   : -EFAULT;
      },
      nullptr);
}

}  // namespace

std::span<const CallHandler> file_calls() {
  static constexpr std::array kCalls = {CallHandler{SYS_read, read_file},
                                        CallHandler{SYS_readv, read_file},
                                        CallHandler{SYS_pread64, read_file_at},
                                        CallHandler{SYS_preadv, read_file_at},
                                        CallHandler{SYS_preadv2, read_file_at},
                                        CallHandler{SYS_recvfrom, read_file},
                                        CallHandler{SYS_recvmsg, read_file},
                                        CallHandler{SYS_recvmmsg, read_file},
                                        CallHandler{SYS_accept, read_file},
                                        CallHandler{SYS_accept4, read_file},
                                        CallHandler{SYS_write, write_file},
                                        CallHandler{SYS_writev, write_file},
                                        CallHandler{SYS_poll, poll_files},
                                        CallHandler{SYS_ppoll, poll_files},
                                        CallHandler{SYS_select, select_files},
                                        CallHandler{SYS_pselect6, select_files},
                                        CallHandler{SYS_epoll_wait, wait_for_events},
                                        CallHandler{SYS_epoll_pwait, wait_for_events},
                                        CallHandler{kEpollWaitWithTimespec, wait_for_events}};
  return kCalls;
}

}  // namespace tools::program
