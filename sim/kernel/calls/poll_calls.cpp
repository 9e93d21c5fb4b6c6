// Waiting for any of several files. The host makes the call itself, which saves the thread a stop.
#include <sys/epoll.h>
#include <sys/syscall.h>

#include <algorithm>
#include <bitset>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/files/host_file.hpp"
#include "sim/kernel/state/signals.hpp"

namespace tools::program {
namespace {

constexpr long kEpollWaitWithTimespec = 441;  // SYS_epoll_pwait2, which older headers lack
constexpr int kMostSelected = 16'384;         // descriptors; Ruby and Perl go beyond FD_SETSIZE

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

// `found`: the call's result, or 0. Only the kernel can change the thread's own mask, so it makes the call if a signal
// has to be taken.
bool ends_poll(const Call& call, long found) {
  call.thread.answer = found;
  if (found != 0) return true;
  const Address mask = signal_mask(call);
  return mask != 0 && has_deliverable_signal(call.thread.id, read_value<std::uint64_t>(call.thread.id, mask));
}

// The common part of poll(), select() and epoll_wait(). The caller has set the call's own timeout to 0, for when the
// kernel makes it.
Outcome wait_for_any(const Call& call, core::Duration timeout, auto what) {
  if (call.program().streams.feed()) ++call.machine.changes;
  if (has_come(call, what)) {
    call.program().idle.reset();
    return call.thread.answer != 0 ? Outcome{Answer{call.thread.answer}} : MakeCall{};
  }
  Wait wait{.what = std::move(what),
            .until = after(call.machine.clock.now(), timeout),
            .interruptible = signal_mask(call) == 0,
            .keeps_file = true};
  if (timeout.ns <= 0) return end_in_vain(call, std::move(wait));
  if (call.program().on_terminal) call.program().idle.reset();  // it sleeps, so its earlier looks were no busy loop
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

void refresh_polled_files(const Call& call) {
  std::erase_if(call.process().polled_files, [](const auto& one) { return one.expired(); });
  for (const auto& one : call.process().polled_files) one.lock()->refresh(call);
}

// As poll() without a timeout.
long poll_in_host(const Call& call, std::vector<pollfd>& files) {
  refresh_polled_files(call);  // one of the files may be an epoll instance
  for (pollfd& one : files) one.revents = one.fd < 0 ? short{} : file_at(call, one.fd)->poll(call, one.events);
  return std::ranges::count_if(files, [](const pollfd& one) { return one.revents != 0; });
}

core::Duration select_timeout(const Call& call) {
  const Address at = call.argument(4);
  if (at == 0 || call.thread.call.orig_rax != SYS_select) return read_duration(call.thread.id, at);
  const auto [seconds, us] = read_value<std::array<std::int64_t, 2>>(call.thread.id, at);  // a timeval
  return core::Duration::s(std::min<std::int64_t>(seconds, 1 << 30)) + core::Duration::us(us);
}

// What each set of select() asks for.
constexpr std::array<short, 3> kEvents = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};

using SelectSets = std::array<std::bitset<kMostSelected>, 3>;

std::size_t select_count(const Call& call) {
  return static_cast<std::size_t>(std::clamp(call.number(0), 0, kMostSelected));
}

// `copy`: read_memory or write_memory.
void copy_sets(const Call& call, SelectSets& sets, const auto& copy) {
  for (std::size_t i = 0; i < sets.size(); ++i)
    if (const Address at = call.argument(static_cast<int>(i) + 1); at != 0)
      copy(call.thread.id, at, &sets[i], (select_count(call) + 63) / 64 * 8);
}

long write_selected(const Call& call, const std::vector<pollfd>& files) {
  SelectSets ready;
  long count = 0;
  for (const pollfd& one : files) {
    if (one.revents == POLLNVAL) return -EBADF;
    if ((one.revents & one.events) == 0) continue;
    const auto set = static_cast<std::size_t>(std::ranges::find(kEvents, one.events) - kEvents.begin());
    ready[set].set(static_cast<std::size_t>(one.fd));
    ++count;
  }
  if (count > 0) copy_sets(call, ready, write_memory);
  return count;
}

}  // namespace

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
  if (std::ranges::any_of(files, &pollfd::revents)) {
    for (pollfd& one : files) one.revents = 0;
    write_memory(call.thread.id, at, files.data(), size);
  }
  return wait_for_any(call, timeout, PollWait{std::move(files)});
}

Outcome select_files(const Call& call) {
  SelectSets sets;
  copy_sets(call, sets, read_memory);
  PollWait wait;
  for (std::size_t i = 0; i < sets.size(); ++i)
    for (std::size_t file = 0; file < select_count(call); ++file)
      if (sets[i][file]) wait.files.push_back({static_cast<int>(file), kEvents[i], 0});
  const core::Duration timeout = select_timeout(call);
  point_to_zero(call, 4, timeout);
  after_call(call, [call](long ready) {
    if (SelectSets none; ready == 0) copy_sets(call, none, write_memory);
  });
  return wait_for_any(call, timeout, std::move(wait));
}

bool has_come(const Call& call, const PollWait& wait) {
  std::vector<pollfd> files = wait.files;
  const long ready = poll_in_host(call, files);
  if (ready == 0) return ends_poll(call, 0);
  if (call.which() == SYS_select || call.which() == SYS_pselect6) return ends_poll(call, write_selected(call, files));
  const bool written = write_memory(call.thread.id, call.argument(0), files.data(), files.size() * sizeof(pollfd));
  return ends_poll(call, written ? ready : -EFAULT);
}

Outcome wait_for_events(const Call& call) {
  core::Duration timeout = from_milliseconds(call.number(3));
  if (call.thread.call.orig_rax == kEpollWaitWithTimespec) {
    timeout = read_duration(call.thread.id, call.argument(3));
    call.change_to(SYS_epoll_pwait);
  }
  call.argument(3) = signal_mask(call) == 0 ? 0 : 1;  // with 0 the kernel does not look for signals
  return wait_for_any(call, timeout, EpollWait{});
}

bool has_come(const Call& call, const EpollWait& /*wait*/) {
  refresh_polled_files(call);
  std::array<epoll_event, 1024> events;
  const int count =
      epoll_wait(file_of(call).file.get(), events.data(), std::min<int>(call.number(2), events.size()), 0);
  if (count < 0) return ends_poll(call, -errno);
  const std::size_t size = static_cast<std::size_t>(count) * sizeof(epoll_event);
  return ends_poll(call, write_memory(call.thread.id, call.argument(1), events.data(), size) ? count : -EFAULT);
}

}  // namespace tools::program
