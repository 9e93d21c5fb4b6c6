#include "tools/base/heap/heap.hpp"

#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdlib>

namespace tools {

void keep_freed_memory() {
#ifdef __GLIBC__
  mallopt(M_MMAP_THRESHOLD, 32 << 20);
  mallopt(M_TRIM_THRESHOLD, 64 << 20);
#endif
}

// The heap is made as large as half of the machine's memory at once. That takes addresses only, until it is used.
void use_huge_pages() {
#ifdef __GLIBC__
  const auto page = static_cast<std::size_t>(sysconf(_SC_PAGESIZE));
  const std::size_t bytes = static_cast<std::size_t>(sysconf(_SC_PHYS_PAGES)) / 2 * page;
  if (mallopt(M_MMAP_MAX, 0) == 0 || mallopt(M_TRIM_THRESHOLD, -1) == 0) return;  // a sanitizer's heap, say
  mallopt(M_ARENA_MAX, static_cast<int>(sysconf(_SC_NPROCESSORS_ONLN) / 4 + 1));  // some other threads share this heap
  void* const block = std::aligned_alloc(page, bytes);
  if (block != nullptr) madvise(block, bytes, MADV_HUGEPAGE);
  std::free(block);
#endif
}

}  // namespace tools
