// signalfd: it shows the pending signals of whichever thread asks.
#pragma once

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

Handler open_signal_file;

}  // namespace tools::program
