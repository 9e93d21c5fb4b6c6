// To open a FIFO waits for its other end.
#pragma once

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

// No value: the call opens no FIFO.
CallStep open_fifo;

}  // namespace tools::program
