#include "tools/programs/hosted/copy_bindings.hpp"

#include <dlfcn.h>

#include <algorithm>
#include <array>
#include <set>
#include <string_view>

#include "tools/programs/hosted/copy_names.hpp"
#include "tools/programs/hosted/loaded_library.hpp"
#include "tools/programs/hosted/refused_calls.hpp"
#include "tools/programs/hosted/start_functions.hpp"

namespace tools {
namespace {

// The process needs one allocator and one copy of each C++ library, also if an object brings parts of them. Mangled and
// reserved names begin with an underscore.
bool is_of_runtime(std::string_view name, const void* in_process) {
  constexpr std::array<std::string_view, 8> kAllocator{
      "malloc", "calloc", "realloc", "free", "aligned_alloc", "memalign", "posix_memalign", "malloc_usable_size"};
  if (!name.starts_with('_') && std::ranges::count(kAllocator, name) == 0) return false;
  const link_map* const owner = library_at(in_process);
  return owner == nullptr || owner->l_prev == nullptr || is_runtime_library(owner->l_name);  // the first is the program
}

// Null unless the process has another definition, which the loader has preferred.
const void* hidden_definition(const char* name, void* scope) {
  const void* const in_process = dlsym(RTLD_DEFAULT, name);
  const void* const own = in_process == nullptr ? nullptr : dlsym(scope, name);
  if (own == nullptr || own == in_process) return nullptr;
  const link_map* const owner = library_at(own);
  const bool is_of_copy = owner != nullptr && base_of_first_copy(owner->l_name) != nullptr;
  return is_of_copy && !is_of_runtime(name, in_process) ? own : nullptr;
}

}  // namespace

void bind_copy(const link_map& library, void* scope, const StandardStreams& streams) {
  rebind(library, [&](const char* name) {
    if (const void* const own = hidden_definition(name, scope)) return own;
    if (const void* const stream = streams.address_of(name)) return stream;
    if (const void* const refusal = refusal_of(name)) return refusal;
    return start_function(name);
  });
}

void bind_runtime_library(const std::string& name) {
  static std::set<std::string> bound;
  if (name.find("c++") == std::string::npos || !bound.insert(name).second) return;
  if (void* const handle = dlopen(name.c_str(), RTLD_LAZY | RTLD_NOLOAD)) rebind(*library_of(handle), refusal_of);
}

}  // namespace tools
