#include "tools/base/heap/free_lists.hpp"

#include <catch2/catch.hpp>
#include <cstdlib>

TEST_CASE("free lists hand out a block only for sizes that fit into it") {
  tools::FreeLists lists;
  tools::FreeLists of_catch;  // takes what the checks allocate
  void* const block = std::malloc(40);
  REQUIRE(lists.keep(block, 25));
  CHECK(lists.take(41) == nullptr);
  CHECK(lists.take(40) == block);
  CHECK(lists.take(40) == nullptr);
  std::free(block);
}

TEST_CASE("free lists keep at most 4 MB") {
  constexpr std::size_t kBytes = tools::FreeLists::kLargest;
  tools::FreeLists lists;
  std::size_t kept = 0;
  void* block = std::malloc(kBytes);
  for (; kept < 100'000 && lists.keep(block, kBytes); block = std::malloc(kBytes)) ++kept;
  std::free(block);
  CHECK(kept == (std::size_t{4} << 20) / kBytes);
}
