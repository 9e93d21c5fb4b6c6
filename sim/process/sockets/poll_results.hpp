// What poll() and epoll_wait() say of simulated sockets. A bell cannot show errors and hang-ups.
#pragma once

#include "sim/process/sockets/bells.hpp"

namespace tools::program {

// Those of the `wanted` events that the socket has; poll and epoll use the same bits.
unsigned events_of(const sim::sockets::Socket& socket, unsigned wanted);

void note_watch(const Call& call, Bells& bells);  // epoll_ctl()

// Takes effect when the call returns. REQUIRES: the bells outlive the call.
void complete_epoll(const Call& call, Bells& bells);

}  // namespace tools::program
