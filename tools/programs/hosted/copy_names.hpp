// The names under which the copies of libraries are loaded.
//
// A copy is a file in memory, and its name is that of a descriptor in /proc, where debuggers and symbolizers can open
// it too. All copies of a library have the same symbols, so they share one descriptor, which leads to the newest. The
// loader tells them apart by their spelling: /proc/71/fd/5, /proc/71/fd/./5, /proc/71/fd//./5 and so on.
#pragma once

#include <cstddef>
#include <string>

#include "tools/programs/hosted/copy_image.hpp"

namespace tools {

// These throw BadInput. REQUIRES: one LoaderLock is held from the first until the copy is loaded.
std::string name_for_next_copy(const LibraryFile& original);
void write_next_copy(const LibraryFile& original, const CopyImage& image);

void note_loaded_copy(const std::string& name, const std::byte* base);

// The text, with the path of its original in place of each name of a copy.
std::string with_original_paths(std::string text);

// Where the first copy of the same library is loaded. Null if this is no name of a copy.
const std::byte* base_of_first_copy(const std::string& name);

}  // namespace tools
