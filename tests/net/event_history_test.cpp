#include "net/store/event_history.hpp"

#include <catch2/catch.hpp>

#include "tests/core/logs.hpp"
#include "tests/tools/folder.hpp"

namespace {

void add(net::EventHistory& history, core::Seq first, core::Seq last) {
  for (core::Seq seq = first; seq <= last; ++seq) history.add(seq, 1, *tests::event_at(1, seq));
  history.flush();
}

}  // namespace

TEST_CASE("the history of events survives a restart, and knows what it lacks") {
  const tests::Folder folder("history");
  net::EventHistory before(folder.path, 1 << 20);
  add(before, 1, 3);
  net::EventHistory history(folder.path, 3 * 4096);  // three small files
  add(history, 2, 5), add(history, 9, 10);
  CHECK(history.read(1) == tests::entries({1, 1, 1}));
  CHECK(history.read(5).size() == 1);
  CHECK(history.read(6).empty());
  CHECK(history.next_after(6) == 9);

  SECTION("the oldest file makes room") {
    add(history, 11, 11);
    CHECK(history.next_after(0) == 4);
    CHECK_FALSE(std::filesystem::exists(folder.path / "1-3"));
  }
  SECTION("a file that a power failure has torn is written again from the log") {
    folder.write("4-5", "");
    history.check_newest(3, 10);
    add(history, 4, 10);
    CHECK(history.read(1).size() == 3);
    CHECK(history.read(4).size() == 7);
  }
  SECTION("no damaged event is returned") {
    const std::string whole = folder.read("1-3");
    for (std::size_t at = 0; at < whole.size(); ++at) {
      std::string flipped = whole;
      flipped[at] ^= 1;
      for (const std::string& damaged : {flipped, whole.substr(0, at)}) {
        folder.write("1-3", damaged);
        CHECK(history.read(1).empty());
      }
    }
  }
}
