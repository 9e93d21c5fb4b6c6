// What an operator should know of a member, by its answer to STATUS. `status` and the live page both show these
// sentences. The answer may be that of an earlier release.
#pragma once

#include <string>
#include <vector>

#include "core/json/json.hpp"

namespace tools {

struct Remark {
  std::string text;  // without the member's name: "is reserved because it is on standby"
  bool is_trouble = false;
};

std::vector<Remark> remarks_on(const net::Json& status);

}  // namespace tools
