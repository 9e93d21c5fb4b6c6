// Loads the shared objects of nodes into this process, and says what is wrong with one.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/hosted/copy_pool.hpp"

namespace tools {

struct LoadedNode {
  CopyPool* copies;
  const bellwether::abi::MonitorEntry* monitor;  // of any copy, or null
  std::vector<std::string> warnings;             // about its imports
};

// A shared object stays loaded. Throws BadInput. REQUIRES: if it needs a sanitizer's runtime, the process has that.
const LoadedNode& load_node(const std::string& path);

// The library of AddressSanitizer, if the object needs it; or else empty. Throws BadInput.
std::string sanitizer_runtime_of(const std::string& path);

}  // namespace tools
