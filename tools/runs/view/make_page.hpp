// `view`: makes an HTML page that shows a trace, or compares two.
#pragma once

#include <string>
#include <vector>

#include "tools/base/exit_code.hpp"

namespace tools {

struct ViewOptions {
  std::string trace;
  std::vector<std::string> compare;  // two traces in place of one
  std::string out;
  std::string program;  // as it was called
};

ExitCode make_page(const ViewOptions& options);

}  // namespace tools
