// Simulations and live nodes allocate and free small blocks all the time. Only speed depends on this.
#pragma once

#include <array>
#include <cstddef>

namespace tools {

// While one exists, `delete` in its thread keeps small blocks, up to 4 MB in all, and `new` uses them again. All blocks
// come from malloc(), so they may outlive it and be freed in any thread. Without effect under a sanitizer.
class FreeLists {
 public:
  static constexpr std::size_t kLargest = 520;  // bytes

  FreeLists();
  ~FreeLists();
  FreeLists(const FreeLists&) = delete;
  FreeLists& operator=(const FreeLists&) = delete;

  // REQUIRES for both: `bytes` <= kLargest.
  void* take(std::size_t bytes);              // null: there is none
  bool keep(void* block, std::size_t bytes);  // false: there is no room

 private:
  struct Block {
    Block* next;
  };

  std::array<Block*, kLargest / 16 + 1> lists_{};  // by size
  std::size_t room_ = std::size_t{4} << 20;
  FreeLists* outer_;
};

}  // namespace tools
