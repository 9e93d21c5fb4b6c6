// For functions that this program defines in place of those of the C and C++ libraries.
#pragma once

#include <dlfcn.h>

namespace tools {

// The definition that `Own` hides. `name`: its symbol.
template <auto Own>
auto hidden_by(const char* name) {
  static const auto next = reinterpret_cast<decltype(Own)>(dlsym(RTLD_NEXT, name));
  return next;
}

}  // namespace tools
