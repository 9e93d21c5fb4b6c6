// What the dynamic loader knows of a shared object or library in this process.
#pragma once

#include <link.h>

#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tools {

// `handle`: of dlopen().
link_map* library_of(void* handle);
// Null if the address is in none.
link_map* library_at(const void* address);

// A part of the C or C++ library, or of a sanitizer. A process can have only one of each.
bool is_runtime_library(std::string_view path);

// Where the loader looks for what the library opens, in this order, apart from its cache.
std::vector<std::string> search_path_of(link_map& library);

// Where the library keeps the address of a function or variable that it names, it gets the one that `address_for`
// returns, unless that is null.
void rebind(const link_map& library, const std::function<const void*(const char* name)>& address_for);

// Without the tables that only the loader writes.
struct VariableMemory {
  std::vector<std::span<std::byte>> initialised;  // from the file
  std::vector<std::span<std::byte>> zeroed;
  std::span<const std::byte> thread_template;  // the start of each new thread's block; zeros follow
  std::size_t thread_size = 0;
  std::size_t thread_module = 0;  // the loader's number for these blocks

  [[nodiscard]] std::span<std::byte> of_this_thread() const;
};
VariableMemory variable_memory_of(const link_map& library);

}  // namespace tools
