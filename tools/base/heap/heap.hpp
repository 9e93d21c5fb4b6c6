// How the process gets its memory from the kernel. Only speed depends on it.
#pragma once

namespace tools {

// From now on the process keeps up to 64 MB that it has freed. Otherwise growing logs and large events get their memory
// from the kernel anew each time, which takes a fifteenth of a campaign of `fuzz` and a fiftieth of a long run.
void keep_freed_memory();

// For work that jumps about in hundreds of megabytes. From now on this thread gets pages of 2 MB, if the kernel has
// them, and the process gives nothing back. With small pages, an access waits for the page tables as long as for the
// memory.
void use_huge_pages();

}  // namespace tools
