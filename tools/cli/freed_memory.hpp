#pragma once

namespace tools {

// From now on the process keeps up to 64 MB that it has freed. Otherwise growing logs and large events get their memory
// from the kernel anew each time, which takes a fifteenth of a campaign of `fuzz` and a fiftieth of a long run.
void keep_freed_memory();

}  // namespace tools
