#include "sim/process/sockets/poll_results.hpp"

#include <sys/epoll.h>

#include "sim/process/sockets/socket_layer.hpp"

namespace tools::program {

unsigned events_of(const sim::sockets::Socket& socket, unsigned wanted) {
  const sim::sockets::Readiness ready = socket.readiness();
  const auto when = [](bool holds, unsigned events) { return holds ? events : 0; };
  return ((when(ready.in, POLLIN | POLLRDNORM) | when(ready.out, POLLOUT | POLLWRNORM) |
           when(ready.peer_hung_up, POLLRDHUP)) &
          wanted) |
         when(ready.error, POLLERR) | when(ready.hung_up, POLLHUP);
}

std::optional<Outcome> note_watch(const Call& call) {
  Bells& bells = call.layers().sockets->bells();
  Bell* const bell = bells.find(file_at(call, call.number(2))->about);
  if (bell == nullptr) return std::nullopt;
  std::erase_if(bell->watches,
                [&](const Bell::Watch& one) { return one.process == &call.process() && one.epoll == call.number(0); });
  if (call.number(1) == EPOLL_CTL_DEL) return std::nullopt;
  const auto wanted = read_value<epoll_event>(call.thread.id, call.argument(3));
  bell->watches.push_back({&call.process(), call.number(0), call.number(2), wanted.events, wanted.data.u64});
  return std::nullopt;
}

std::optional<Outcome> complete_epoll(const Call& call) {
  Bells& bells = call.layers().sockets->bells();
  after_call(call, [call, &bells](long ready) {
    if (ready <= 0) return;
    std::map<std::uint64_t, unsigned> by_data;
    for (const Bell* bell : bells.exceptional())
      for (const Bell::Watch& watch : bell->watches)
        if (watch.process == &call.process() && watch.epoll == call.number(0))
          by_data[watch.data] = events_of(bell->socket, watch.events);
    for (Address at = call.argument(1); !by_data.empty() && ready-- > 0; at += sizeof(epoll_event))
      if (const auto found = by_data.find(std::uint64_t{read_value<epoll_event>(call.thread.id, at).data.u64});
          found != by_data.end())
        write_value(call.thread.id, at, found->second);
  });
  return std::nullopt;
}

}  // namespace tools::program
