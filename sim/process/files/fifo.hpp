// To open a FIFO waits for its other end.
#pragma once

#include "sim/process/kernel/calls.hpp"

namespace tools::program {

// No value: the call opens no FIFO.
CallStep open_fifo;

}  // namespace tools::program
