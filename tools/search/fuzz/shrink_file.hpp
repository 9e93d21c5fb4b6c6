// `shrink`: makes a failing scenario as small as possible and writes it to a file.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

struct ShrinkOptions {
  std::string file;
  std::string out;                    // "": beside the file, as NAME-min.yaml
  std::optional<std::uint64_t> seed;  // beats the file's
  std::vector<std::string> overrides;
  bool json = false;
  unsigned threads = 0;  // 0: one for each core
  std::optional<core::Duration> time;
  std::string program;  // as it was called
  std::string tested;   // in place of the scenario's `program`; "": none
};

ExitCode shrink(const ShrinkOptions& options);

}  // namespace tools
