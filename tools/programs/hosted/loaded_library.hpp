// What the dynamic loader knows of a shared object or library in this process.
#pragma once

#include <link.h>

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tools {

// `handle`: of dlopen().
link_map* library_of(void* handle);
// Null if the address is in none.
link_map* library_at(const void* address);
// The first in the loader's list.
link_map* this_program();

// A part of the C or C++ library, or of a sanitizer. Their variables change under any node, and they import all kinds
// of functions that no node calls.
bool is_runtime_library(std::string_view path);

// The names of the libraries that it links.
std::vector<std::string> needs_of(const link_map& library);

// The name by which this program opens what `caller` would get for `name`. The loader takes $ORIGIN, RPATH and RUNPATH
// from whoever calls it.
std::string name_as_meant_by(link_map& caller, const std::string& name);

struct VariableMemory {
  std::vector<std::span<const std::byte>> shared;  // without the tables that the loader writes
  std::span<const std::byte> thread_template;      // the start of each new thread's block; zeros follow
  std::size_t thread_size = 0;
  std::size_t thread_module = 0;  // the loader's number for these blocks

  [[nodiscard]] std::span<const std::byte> of_this_thread() const;
};
VariableMemory variable_memory_of(const link_map& library);

}  // namespace tools
