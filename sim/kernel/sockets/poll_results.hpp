// What poll() and epoll_wait() say of simulated sockets. A bell cannot show errors and hang-ups.
#pragma once

#include "sim/kernel/sockets/bells.hpp"

namespace tools::program {

// Those of the `wanted` events that the socket has; poll and epoll use the same bits.
unsigned events_of(const sim::sockets::Socket& socket, unsigned wanted);

CallStep note_watch;      // epoll_ctl()
CallStep complete_epoll;  // takes effect when the call returns

}  // namespace tools::program
