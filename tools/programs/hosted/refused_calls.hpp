// Functions by which a node would change what all nodes and runs share: real files, which would also survive a power
// loss, and the state of the runtime libraries, which cannot be copied. Their replacements end the node's call.
#pragma once

#include <mutex>

namespace tools {

// The replacement for the function of this name, or null. Outside a node's code, it passes the call on.
const void* refusal_of(const char* name);

// From now on, calls are refused outside a guarded call too, by this function. REQUIRES: it does not return.
void on_each_refusal(void (*end)());

// Coverage tools write their files in the constructors and destructors of an object. While this lives, they may do so
// in this thread, and in no other: their locks on files keep only processes apart.
class CoverageTurn {
 public:
  explicit CoverageTurn(bool is_needed);
  ~CoverageTurn();
  CoverageTurn(const CoverageTurn&) = delete;
  CoverageTurn& operator=(const CoverageTurn&) = delete;

 private:
  std::unique_lock<std::mutex> lock_;
};

}  // namespace tools
