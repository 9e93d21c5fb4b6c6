// Loads the shared objects of nodes into this process, so that each runs its own code.
#pragma once

#include <string>

namespace bellwether::abi {
struct Entry;
struct MonitorEntry;
}  // namespace bellwether::abi

namespace tools {

struct LoadedNode {
  const bellwether::abi::Entry* node;
  const bellwether::abi::MonitorEntry* monitor;  // or null
  std::string warning;                           // about its imports; or empty
};

// A shared object stays loaded. Throws BadInput. REQUIRES: if it needs a sanitizer's runtime, the process has that.
const LoadedNode& load_node(const std::string& path);

// The library of AddressSanitizer, if the object needs it; or else empty. Throws BadInput.
std::string sanitizer_runtime_of(const std::string& path);

// Some loaded object has changed one of its global or static variables.
bool globals_have_changed();

// Empty if the file cannot be read.
std::string bytes_of_file(const std::string& path);

}  // namespace tools
