// What a shared object can get from the real machine, and so may make its runs differ.
#pragma once

#include <set>
#include <string>

namespace tools {

// As their users call them. <bellwether/node.hpp> itself imports open(), read(), write() and others for the program
// form, so those say nothing.
std::set<std::string> unsimulated_imports(const std::string& image);

}  // namespace tools
