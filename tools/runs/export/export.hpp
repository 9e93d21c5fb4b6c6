// Exports a run in the format of another program. Records come in order; they may be a part of a run.
#pragma once

#include <functional>
#include <string_view>

#include "core/trace/record.hpp"

namespace tools {

using Output = std::function<void(std::string_view)>;

struct Export : core::RecordSink {
  // The run, or the exported part of it, ends at `at`. Writes the rest.
  virtual void end(core::Instant at) = 0;
};

}  // namespace tools
