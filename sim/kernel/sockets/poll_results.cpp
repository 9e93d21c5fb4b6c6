#include "sim/kernel/sockets/poll_results.hpp"

#include <linux/kcmp.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>

#include "sim/kernel/sockets/socket_layer.hpp"

namespace tools::program {
namespace {

// The first argument is its epoll instance, perhaps after dup() or fork().
bool is_in_instance(const Call& call, const Bell::Watch& watch) {
  if (watch.process == &call.process() && watch.epoll == call.number(0)) return true;
  if (watch.process->ended) return watch.process->program == &call.program() && watch.epoll == call.number(0);
  return syscall(SYS_kcmp, watch.process->id, call.thread.id, KCMP_FILE, watch.epoll, call.number(0)) == 0;
}

constexpr unsigned kEpollModes = EPOLLET | EPOLLONESHOT;

Descriptor add_proxy(const Call& call, const epoll_event& wanted) {
  Descriptor proxy{eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)};
  epoll_event input{EPOLLIN | (wanted.events & kEpollModes), wanted.data};
  epoll_ctl(file_of(call).file.get(), EPOLL_CTL_ADD, proxy.get(), &input);
  return proxy;
}

}  // namespace

unsigned events_of(const sim::sockets::Socket& socket, unsigned wanted) {
  const sim::sockets::Readiness ready = socket.readiness();
  const auto when = [](bool holds, unsigned events) { return holds ? events : 0; };
  return ((when(ready.in, POLLIN | POLLRDNORM) | when(ready.out, POLLOUT | POLLWRNORM) |
           when(ready.peer_hung_up, POLLRDHUP)) &
          wanted) |
         when(ready.error, POLLERR) | when(ready.hung_up, POLLHUP);
}

std::optional<Outcome> note_watch(const Call& call) {
  const SharedFile open = file_at(call, call.number(2));
  Bell* const bell = call.layers().sockets->bells().find(open->about);
  if (bell == nullptr) return std::nullopt;
  const auto is_replaced = [&](const Bell::Watch& one) {
    return one.number == call.number(2) && is_in_instance(call, one);
  };
  if (call.number(1) == EPOLL_CTL_DEL) {
    std::erase_if(bell->watches, is_replaced);
    return std::nullopt;
  }
  epoll_event wanted{};
  if (!read_memory(call.thread.id, call.argument(3), &wanted, sizeof wanted)) return Answer{-EFAULT};
  const bool needs_proxy = (wanted.events & (EPOLLIN | EPOLLRDNORM | EPOLLOUT | EPOLLWRNORM)) == 0;
  if (needs_proxy) call.lend(3, bytes_of(epoll_event{wanted.events & kEpollModes, wanted.data}));
  const bool is_known = std::ranges::any_of(bell->watches, is_replaced);
  const bool may_fail = needs_proxy || is_known != (call.number(1) == EPOLL_CTL_MOD);  // else a stop is saved
  if (may_fail && make_now(call) != 0) return CallMade{};
  std::erase_if(bell->watches, is_replaced);
  bell->watches.push_back({&call.process(), call.number(0), call.number(2), wanted.events, wanted.data.u64,
                           needs_proxy ? add_proxy(call, wanted) : Descriptor{}});
  Bells::quiet(*bell, open->file);
  return may_fail ? Outcome{CallMade{}} : MakeCall{};
}

std::optional<Outcome> complete_epoll(const Call& call) {
  Bells& bells = call.layers().sockets->bells();
  after_call(call, [call, &bells](long ready) {
    if (ready <= 0) return;
    std::map<std::uint64_t, unsigned> by_data;
    for (const Bell* bell : bells.exceptional())
      for (const Bell::Watch& watch : bell->watches)
        if (is_in_instance(call, watch)) by_data[watch.data] = events_of(bell->socket, watch.events);
    for (Address at = call.argument(1); !by_data.empty() && ready-- > 0; at += sizeof(epoll_event))
      if (const auto found = by_data.find(std::uint64_t{read_value<epoll_event>(call.thread.id, at).data.u64});
          found != by_data.end())
        write_value(call.thread.id, at, found->second);
  });
  return std::nullopt;
}

}  // namespace tools::program
