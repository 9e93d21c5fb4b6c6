// Decides which function or variable a name means in a node's code.
//
// The dynamic loader binds a name to the first definition in the process, which may be that of the C library, or of a
// library that the simulator links too. A program would get its own.
#pragma once

#include <link.h>

#include <string>

#include "tools/programs/hosted/standard_streams.hpp"

namespace tools {

// Binds a loaded copy to the definitions in the copies of `scope`, a handle of dlopen(); to these streams; and to the
// replacements in refused_calls.hpp and start_functions.hpp.
void bind_copy(const link_map& library, void* scope, const StandardStreams& streams);

// The C++ library changes files for a node, so it gets the replacements in refused_calls.hpp. Other runtime libraries
// stay as they are. REQUIRES: a LoaderLock.
void bind_runtime_library(const std::string& name);

}  // namespace tools
