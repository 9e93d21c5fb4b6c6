#pragma once

#include "sim/process/kernel/calls.hpp"

namespace tools::program {

Handler open_inotify, change_watch;

}  // namespace tools::program
