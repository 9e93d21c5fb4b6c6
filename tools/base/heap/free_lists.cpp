#include "tools/base/heap/free_lists.hpp"

#include <dlfcn.h>

#include <cstdlib>
#include <new>
#include <utility>

namespace tools {
namespace {

[[gnu::tls_model("initial-exec")]] thread_local FreeLists* of_this_thread = nullptr;

// Up to 8 more than a multiple of 16. Those are the sizes that glibc hands out anyway.
constexpr std::size_t rounded(std::size_t bytes) {
  return (bytes + 7) / 16 * 16 + 8;
}

}  // namespace

FreeLists::FreeLists() : outer_{std::exchange(of_this_thread, this)} {}

FreeLists::~FreeLists() {
  of_this_thread = outer_;
  for (Block* block : lists_)
    while (block != nullptr) std::free(std::exchange(block, block->next));
}

void* FreeLists::take(std::size_t bytes) {
  Block*& first = lists_[rounded(bytes) / 16];
  if (first == nullptr) return nullptr;
  room_ += rounded(bytes);
  __builtin_prefetch(first->next, 1);  // a live node frees events by the thousand, long before it needs their blocks
  return std::exchange(first, first->next);
}

bool FreeLists::keep(void* block, std::size_t bytes) {
  if (room_ < rounded(bytes)) return false;
  room_ -= rounded(bytes);
  Block*& first = lists_[rounded(bytes) / 16];
  first = new (block) Block{first};
  return true;
}

}  // namespace tools

#ifndef WITH_SANITIZER  // which has to see each `new` and `delete`

namespace {

// One that is preloaded for a user's node must see each block with its true size, too.
const bool kHasSanitizer = dlsym(RTLD_DEFAULT, "__asan_init") != nullptr;

}  // namespace

void* operator new(std::size_t bytes) {
  if (kHasSanitizer) return std::malloc(bytes);  // which does not return null
  const bool is_small = bytes <= tools::FreeLists::kLargest;
  void* block = is_small && tools::of_this_thread != nullptr ? tools::of_this_thread->take(bytes) : nullptr;
  if (block == nullptr) block = std::malloc(is_small ? tools::rounded(bytes) : bytes);
  if (block == nullptr) throw std::bad_alloc{};
  return block;
}

void operator delete(void* block, std::size_t bytes) noexcept {
  const bool may_keep = block != nullptr && bytes <= tools::FreeLists::kLargest && tools::of_this_thread != nullptr;
  if (kHasSanitizer || !may_keep || !tools::of_this_thread->keep(block, bytes)) std::free(block);
}

void operator delete(void* block) noexcept {
  std::free(block);
}

#endif
