// From a descriptor of a program to its File.
#pragma once

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

// Pipes, sockets and the like are kept until the process closes them, which saves the host three system calls at most
// stops.
SharedFile file_at(const Call& call, int number);
// The file whose descriptor is the first argument. It stays open while the call is handled.
const OpenFile& file_of(const Call& call);
// For calls that close the descriptors from `first` to `last`.
Outcome close_files(const Call& call, unsigned first, unsigned last);

// By O_NONBLOCK or MSG_DONTWAIT.
bool must_not_wait(const Call& call);

// Of a pidfd. Null: it is none, or its process is gone.
Process* process_of(const Call& call, const OpenFile& file);

// Of sendfile(), splice(), tee() and copy_file_range().
struct CopyEnds {
  SharedFile from, to;
};
CopyEnds ends_of(const Call& call);

}  // namespace tools::program
