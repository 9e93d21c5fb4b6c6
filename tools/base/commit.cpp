#include "tools/base/commit.hpp"

namespace tools {

const char* commit_name() {
  return COMMIT;
}

}  // namespace tools
