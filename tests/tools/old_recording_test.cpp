#include <catch2/catch.hpp>

#include <cstdlib>

#include "net/record/format.hpp"
#include "net/record/hash64.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/text.hpp"

TEST_CASE("an output that differs in a recording of the last release is no failure, and is not called equal") {
  const tests::Folder folder("old_recording");
  const std::string unpack =
      "tar -xf '" SOURCE_DIR "/tests/releases/c8f2b2e2.tar.gz' -C '" + folder.path.string() + "'";
  REQUIRE(std::system(unpack.c_str()) == 0);
  std::string bytes = folder.read("recordings/n3.1.rec");
  char* batch = bytes.data() + bytes.find('\n') + 1;
  batch += net::kBlockHead + net::get_fixed(batch, 4);
  const std::size_t size = net::get_fixed(batch, 4);
  batch[net::kBlockHead + size - 1] ^= 1;  // in the checksum of its last output
  net::put_fixed(batch + 4, net::hash64({batch + net::kBlockHead, size}), 8);
  folder.write("changed.rec", bytes);
  CHECK(folder.call("replay changed.rec") == 0);
  CHECK(tests::has(folder.read("out"), "outputs are not compared"));
}
