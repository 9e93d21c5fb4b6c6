// What the file of a shared object expects from other libraries. For any other file, that is nothing.
#pragma once

#include <set>
#include <string>

namespace tools {

// The names of its undefined functions and variables.
std::set<std::string> imports_of(const std::string& image);

// The object is built with clang's libc++, not with libstdc++.
bool uses_libcxx(const std::string& image);

// The object names directories in which its libraries are looked for (RPATH or RUNPATH).
bool has_library_path(const std::string& image);

}  // namespace tools
