// Loads the shared objects of nodes into this process, so that each runs its own code.
#pragma once

#include <string>
#include <vector>

namespace bellwether::abi {
struct Entry;
struct MonitorEntry;
}  // namespace bellwether::abi

namespace tools {

struct LoadedNode {
  const bellwether::abi::Entry* node;
  const bellwether::abi::MonitorEntry* monitor;  // or null
  void* object;                                  // the handle of dlopen()
  std::vector<std::string> warnings;             // about its imports
};

// A shared object stays loaded. Throws BadInput. REQUIRES: if it needs a sanitizer's runtime, the process has that.
const LoadedNode& load_node(const std::string& path);

// The library of AddressSanitizer, if the object needs it; or else empty. Throws BadInput.
std::string sanitizer_runtime_of(const std::string& path);

}  // namespace tools
