// A destination for bytes: a file, or a part of one.
#pragma once

#include <string_view>

namespace tools {

struct ByteSink {
  virtual ~ByteSink() = default;
  virtual void write(std::string_view bytes) = 0;
  // Call it after the last write. Throws BadInput if the data could not be written.
  virtual void commit() = 0;
};

}  // namespace tools
