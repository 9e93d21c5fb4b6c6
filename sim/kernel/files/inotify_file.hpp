#pragma once

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

Handler open_inotify, change_watch;

// The file has lost its last name.
void tell_watchers_of_removal(Machine& machine, FileKey file);
// Descriptors have been closed. The last one of a removed file ends its watches, before any later event.
void tell_watchers_of_closing(Machine& machine);

}  // namespace tools::program
