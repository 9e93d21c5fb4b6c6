// Loads the shared objects of nodes into this process, so that each runs its own code.
#pragma once

#include <string>

namespace bellwether::abi {
struct Entry;
}

namespace tools {

// A shared object stays loaded. Throws BadInput.
const bellwether::abi::Entry& load_node(const std::string& path);

// Some loaded object has changed one of its global or static variables.
bool globals_have_changed();

// Empty if the file cannot be read.
std::string bytes_of_file(const std::string& path);

}  // namespace tools
