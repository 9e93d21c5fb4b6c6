// `compare`: whether two versions or settings differ by more than their seeds do.
#pragma once

#include <string>

#include "tools/base/exit_code.hpp"

namespace tools {

struct CompareOptions {
  std::string a, b;  // b is "": the variants in a
  bool json = false;
  bool details = false;
};

ExitCode compare_files(const CompareOptions& options);

}  // namespace tools
