// Changes a library's file so that the loader can load it many times, each time with variables of its own.
#pragma once

#include <map>
#include <string>

#include "tools/programs/hosted/library_files.hpp"

namespace tools {

// The loader runs none of its constructors and destructors. All code and data keep their places, so the symbols and
// debugging information of the original hold for it.
struct CopyImage {
  std::string bytes;
  std::size_t appendix_at = 0;  // in the file, after a gap
  std::string appendix{};
};

// `copies`: the names of the copies that it links in place of the originals. Throws BadInput.
CopyImage image_of_copy(const LibraryFile& original, const std::map<const LibraryFile*, std::string>& copies);

}  // namespace tools
