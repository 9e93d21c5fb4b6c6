// A packet as traces show it.
#pragma once

#include <optional>

#include "core/trace/record.hpp"
#include "sim/kernel/tcp_ip/packet.hpp"

namespace sim::sockets {

// Its type and its body, as for the message of a program. No value: acknowledgements and probes are not shown.
std::optional<core::Details> details_of(const Packet& packet);

}  // namespace sim::sockets
