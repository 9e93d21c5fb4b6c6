// Functions of the runtime libraries that would tie a node's variables to the whole process, such as atexit() and
// dlopen(). Their replacements act on the present start.
#pragma once

#include <string_view>

namespace tools {

// Null if the function of this name needs none.
const void* start_function(std::string_view name);

}  // namespace tools
