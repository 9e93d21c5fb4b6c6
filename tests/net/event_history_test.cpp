#include "net/store/event_history.hpp"

#include <sys/resource.h>

#include <catch2/catch.hpp>

#include "tests/core/logs.hpp"
#include "tests/net/store_files.hpp"
#include "tests/support/folder.hpp"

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
    history.remove_newest(3, 10);
    add(history, 4, 10);
    CHECK(history.read(1).size() == 3);
    CHECK(history.read(4).size() == 7);
  }
  SECTION("files that are written after the first check are checked too") {
    for (int turn = 0; turn < 5; ++turn) CHECK(history.set_aside_damaged().empty());
    add(history, 11, 11);
    folder.write("11-11", "");
    CHECK(history.set_aside_damaged() == std::vector{folder.path / "11-11"});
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

TEST_CASE("a file of the history that cannot be written does not count as written") {
  const tests::Folder folder("history_full");
  std::size_t failures = 0;
  net::EventHistory durable(folder.path, 1 << 20);
  net::EventHistory in_memory(folder.path, 1 << 20, nullptr, [&](const net::StoreError&) { ++failures; });
  std::filesystem::create_symlink("/dev/full", folder.path / "1-3");

  CHECK_THROWS_WITH(add(durable, 1, 3), (folder.path / "1-3: cannot be written: No space left on device").string());
  CHECK(durable.first_missing(1) == 1);

  add(in_memory, 1, 3);
  CHECK(failures == 1);
  CHECK(in_memory.read(1) == tests::entries({1, 1, 1}));
}

TEST_CASE("a snapshot drops no entry from the stored log that the history lacks") {
  const tests::StoreFolder folder("history_first");
  net::Store store = folder.open();
  net::HistoryFirst guarded(store);
  net::EventHistory history(folder.path() / "history", 1 << 20, &guarded);
  const auto base_after_snapshot = [&](core::Seq at, core::Seq base) {
    const auto snapshot = core::keep({.at = {1, at}, .voters = core::MemberSet::all(3), .clients = {}});
    guarded.write(std::vector<core::WriteAheadRecord>{core::SnapshotTaken{snapshot, {1, base}}});
    return store.load().log.base().seq;
  };
  guarded.write(std::vector<core::WriteAheadRecord>{core::LogWritten{tests::entries({1, 1, 1, 1, 1, 1, 1, 1})}});

  CHECK(base_after_snapshot(4, 2) == 0);
  add(history, 1, 3);
  CHECK(base_after_snapshot(6, 4) == 3);
  add(history, 4, 8);
  CHECK(base_after_snapshot(8, 6) == 6);
}

#ifndef WITH_SANITIZER  // which ends the program instead of throwing
TEST_CASE("a lack of memory is not taken for damage") {
  const tests::Folder folder("history_memory");
  net::EventHistory history(folder.path, 1 << 30);
  history.add(1, 1, {{1, 1}, {}, "test", std::string(40 << 20, 'x'), {}});
  rlimit before{};
  REQUIRE(getrlimit(RLIMIT_DATA, &before) == 0);
  const rlimit little{1, before.rlim_max};
  bool thrown = false;
  setrlimit(RLIMIT_DATA, &little);
  try {
    std::ignore = history.read(1);
  } catch (const std::bad_alloc&) {
    thrown = true;
  }
  setrlimit(RLIMIT_DATA, &before);
  CHECK(thrown);
  CHECK(history.set_aside_damaged().empty());
}
#endif
