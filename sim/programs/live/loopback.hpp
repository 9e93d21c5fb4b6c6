// For `localhost: shared`: makes the packets on a node's `lo` wait for the switch.
#pragma once

#include <cstddef>

#include "core/base/ids.hpp"

namespace tools::live {

// From now on, the kernel drops what the node sends on `lo`, and takes only what is written to `wire`, a packet socket
// on that device. Throws BadInput. REQUIRES: this thread is in the node's network.
void divert_loopback(int wire);

// Gives the node a range of free ports that no other has, so that a reply finds its way. Likewise.
void divide_free_ports(core::Member node, std::size_t nodes);

}  // namespace tools::live
