#include "core/apps/key_value/paged_map.hpp"

#include <catch2/catch.hpp>

#include "core/app/payload.hpp"
#include "core/order/snapshot.hpp"

namespace {

std::size_t bytes_not_shared(const core::Rope& rope, const core::Rope& with) {
  const std::set<core::Rope::Chunk> known{with.chunks().begin(), with.chunks().end()};
  std::size_t bytes = 0;
  for (const core::Rope::Chunk& chunk : rope.chunks()) bytes += known.contains(chunk) ? 0 : chunk->size();
  return bytes;
}

core::Rope cut_anywhere(const std::string& bytes, core::Rng& rng) {
  core::Rope rope;
  while (rope.size() < bytes.size()) rope.append(bytes.substr(rope.size(), rng.below(rng.below(2) == 0 ? 4 : 30'000)));
  return rope;
}

}  // namespace

TEST_CASE("a paged map behaves and is saved like a plain one, however its bytes are cut") {
  constexpr std::array<std::size_t, 8> sizes{0, 1, 125, 900, 2'000, 4'090, 8'188, 16'380};
  core::Rng rng{GENERATE(1U, 2U, 3U)};
  core::PagedMap map;
  std::map<std::string, std::string> plain;
  for (int step = 1; step <= 3'000; ++step) {
    const std::uint64_t number = rng.below(150);
    const std::string key(number % 50 == 7 ? 5'000 : number % 4, static_cast<char>(number * 7));
    const auto found = map.find(key);
    REQUIRE((found != nullptr) == plain.contains(key));
    if (found != nullptr) REQUIRE(*found == plain[key]);
    if (rng.below(4) == 0) {
      map.erase(key);
      plain.erase(key);
    } else {
      plain[key].assign(sizes[rng.below(sizes.size())] + rng.below(8), static_cast<char>(step));
      map.put(key, plain[key]);
    }
    if (step % 100 != 0) continue;
    const std::string bytes = core::bytes_of(plain);
    REQUIRE(map.share().substr() == bytes);
    CHECK_FALSE(core::PagedMap::adopt(bytes.substr(0, rng.below(bytes.size()))));
    const std::size_t counted = map.bytes();
    map = core::PagedMap::adopt(cut_anywhere(bytes, rng)).value();
    CHECK(map.bytes() == counted);
  }
}

TEST_CASE("a snapshot shares all that has not changed, also after it was decoded") {
  core::PagedMap map;
  for (std::size_t i = 0; i < 5'000; ++i) map.put(std::to_string(i), std::string(i % 100 == 0 ? 50'000 : 200, 'v'));
  const core::SnapshotRef kept = core::keep({{1, 5}, core::MemberSet{3}, {}, map.share()});
  CHECK(kept->bytes.substr() == encode(kept->state));
  CHECK(kept->checksum == core::checksum(encode(kept->state)));
  map = core::PagedMap::adopt(core::adopt_snapshot(kept->bytes, 3).value().applications).value();
  map.put("77", "new");
  CHECK(bytes_not_shared(map.share(), kept->bytes) <= core::PagedMap::kPageBytes);
}
