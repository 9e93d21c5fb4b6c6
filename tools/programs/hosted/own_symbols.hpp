// Makes a shared object use its own functions and variables.
//
// The dynamic loader binds a name to the first definition in the process, which may be the C library's. And g++ marks
// inline and template variables as "GNU unique", which the loader shares among all objects, even with RTLD_LOCAL. So a
// second version of a node would run the code of the first.
#pragma once

#include <set>
#include <string>

namespace tools {

// Changes the symbols in the ELF `image` that would be bound elsewhere. False: there is none, or it is no such file.
// `unique`: the names of the unique symbols in the objects loaded so far; gets those of this one.
bool bind_to_own_symbols(std::string& image, std::set<std::string>& unique);

// The names that the object expects from libraries. Empty if it is no such file.
std::set<std::string> imports_of(const std::string& image);

// The object is built with clang's libc++, not with libstdc++.
bool uses_libcxx(const std::string& image);

// The object names directories in which its libraries are looked for (RPATH or RUNPATH).
bool has_library_path(const std::string& image);

}  // namespace tools
