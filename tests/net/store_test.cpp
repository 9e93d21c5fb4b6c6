// The store compared with the core's model of persistent state, and wrong or damaged files.
#include <catch2/catch.hpp>

#include <fstream>

#include "net/store/store.hpp"
#include "tests/net/messages.hpp"
#include "tests/net/writings.hpp"
#include "tests/support/folder.hpp"

namespace {

namespace fs = std::filesystem;
using core::WriteAheadRecord;
using net::Store;
using net::StoreDamaged;
using net::StoreError;
using tests::event;
using tests::Writings;

struct Home : tests::Folder {
  core::Config config = tests::group_of(3);

  Home() : Folder{"store"} {}

  [[nodiscard]] fs::path file() const { return path / "n2.db"; }
  [[nodiscard]] Store open() const { return Store(file(), config, 1, "demo"); }
  [[nodiscard]] std::string refusal() const {
    try {
      (void)open();
    } catch (const StoreError& error) {
      return error.what();
    }
    return "";
  }
};

void check_equal(const core::PersistentState& found, const core::PersistentState& expected) {
  CHECK(found.promised == expected.promised);
  CHECK(found.vote == expected.vote);
  CHECK(found.log == expected.log);
  CHECK(found.last_number == expected.last_number);
  CHECK(found.takeover_backoff == expected.takeover_backoff);
  CHECK(found.crashes == expected.crashes);
  CHECK(found.recovering == expected.recovering);
  REQUIRE(found.pending.size() == expected.pending.size());
  for (std::size_t i = 0; i < found.pending.size(); ++i) CHECK(*found.pending[i] == *expected.pending[i]);
  REQUIRE((found.snapshot == nullptr) == (expected.snapshot == nullptr));
  if (found.snapshot != nullptr) CHECK(found.snapshot->bytes == expected.snapshot->bytes);
}

}  // namespace

TEST_CASE("written records are there when the store is opened again") {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    CAPTURE(seed);
    const Home home;
    Writings writings(seed);
    for (std::uint64_t incarnation = 1; incarnation <= 8; ++incarnation) {
      Store store = home.open();
      CHECK(store.incarnation() == incarnation);
      check_equal(store.load(), writings.expected());
      for (std::uint64_t batch = 0; batch < 6; ++batch) {
        std::vector<WriteAheadRecord> records;
        for (std::uint64_t i = 0; i <= batch; ++i) records.push_back(writings.next());
        store.write(records);
      }
    }
  }
}

TEST_CASE("a batch with many entries and own events is written as its records would be one by one") {
  const Home home;
  std::vector<WriteAheadRecord> records;
  std::vector<core::Entry> entries;
  for (std::uint64_t number = 1; number <= 100; ++number) {
    const auto own = std::make_shared<const core::Event>(core::Event{.id = core::EventId::of(1, number),
                                                                     .depends_on = {},
                                                                     .type = "t",
                                                                     .payload = std::to_string(number),
                                                                     .rejects = {}});
    records.emplace_back(core::EventAccepted{own});
    if (number % 10 == 3) records.emplace_back(core::EventsDecided{number - 1});
    entries.push_back({number, 1, own});
  }
  records.emplace_back(core::LogWritten{entries});
  core::PersistentState expected;
  for (const WriteAheadRecord& record : records) expected.apply(record);
  REQUIRE(expected.pending.size() == 8);
  home.open().write(records);
  check_equal(home.open().load(), expected);
}

TEST_CASE("entries and own events share rows, and can be removed from any place in them") {
  constexpr std::uint64_t kCount = 40;  // of 1 kB: two full rows and one more
  const std::uint64_t place = GENERATE(range(std::uint64_t{1}, std::uint64_t{41}));
  CAPTURE(place);
  const Home home;
  core::PersistentState expected;
  const auto write = [&](const std::vector<WriteAheadRecord>& records) {
    for (const WriteAheadRecord& record : records) expected.apply(record);
    home.open().write(records);
    check_equal(home.open().load(), expected);
  };
  std::vector<WriteAheadRecord> records;
  for (std::uint64_t number = 1; number <= kCount; ++number) {
    core::Event own = *event(number);
    own.payload.assign(1'000, 'x');
    const auto shared = std::make_shared<const core::Event>(own);
    records.insert(records.end(), {core::EventAccepted{shared}, core::LogWritten{{{number, 1, shared}}}});
  }
  write(records);
  CHECK(net::Sqlite(home.file()).number("SELECT count(*) FROM log") == 3);
  CHECK(net::Sqlite(home.file()).number("SELECT count(*) FROM pending") == 3);
  write({core::EventsDecided{place}, core::LogWritten{{{place, 2, event(99)}}}});
  const core::Snapshot state{.at = expected.log.last(), .voters = core::MemberSet::all(3), .clients = {}};
  write({core::SnapshotTaken{core::keep(state), expected.log.point_at((place + 1) / 2)}});
}

TEST_CASE("a node that has lost its state starts as such") {
  const Home home;
  Writings writings(7);
  {
    Store store = home.open();
    (void)store.load();
    for (int i = 0; i < 40; ++i) store.write(std::vector<WriteAheadRecord>{writings.next()});
    store.forget();
  }
  Store store = home.open();
  CHECK(store.incarnation() == 3);
  check_equal(store.load(), core::PersistentState::forgotten(1, 2));
}

TEST_CASE("a store cannot be opened twice") {
  const Home home;
  const Store store = home.open();
  CHECK(home.refusal().find("another process uses it") != std::string::npos);
}

TEST_CASE("files of others are rejected and not changed") {
  const Home home;
  SECTION("no database") {
    std::ofstream(home.file()) << std::string(5'000, 'x');
    CHECK(home.refusal().find("file is not a database") != std::string::npos);
  }
  SECTION("another program's database") {
    net::Sqlite(home.file()).run("CREATE TABLE mine (a INTEGER)");
    CHECK(home.refusal().find("not of a bellwether node") != std::string::npos);
  }
  SECTION("a newer one") {
    (void)home.open();
    net::Sqlite(home.file()).run("PRAGMA user_version = 9");
    CHECK(home.refusal().find("is of version 9, written by a newer bellwether") != std::string::npos);
    fs::remove(home.file().string() + "-marks");
    CHECK(home.refusal().find("is of version 9, written by a newer bellwether") != std::string::npos);
  }
  SECTION("another node's, or another group's") {
    (void)home.open();
    CHECK_THROWS_WITH(Store(home.file(), home.config, 0, "demo"),
                      Catch::Contains("belongs to n2 of group demo (n1 n2 n3), not to n1 of group demo"));
    CHECK_THROWS_WITH(Store(home.file(), home.config, 1, "other"), Catch::Contains("not to n2 of group other"));
    CHECK_THROWS_WITH(Store(home.file(), tests::group_of(4), 1, "demo"), Catch::Contains("(n1 n2 n3 n4)"));
  }
  SECTION("a folder") {
    CHECK_THROWS_AS(Store(home.path, home.config, 1, "demo"), StoreError);
  }
}

TEST_CASE("damage is noticed") {
  const Home home;
  {
    Store store = home.open();
    (void)store.load();
    store.write(std::vector<WriteAheadRecord>{core::PromiseMade{4, 2},
                                              core::LogWritten{{{1, 1, event(1)}, {2, 1, event(2)}}},
                                              core::EventAccepted{event(1)}});
    store.write(std::vector<WriteAheadRecord>{core::LogWritten{{{3, 1, event(3)}}}});
  }
  const auto after = [&](const char* damage) {
    net::Sqlite(home.file()).run(damage);
    CHECK_THROWS_AS(home.open().load(), StoreDamaged);
  };
  SECTION("a promise") {
    after("UPDATE facts SET bytes = x'0500' WHERE name = x'70726F6D697365'");
  }
  SECTION("an entry") {
    after("UPDATE log SET bytes = (SELECT bytes FROM log WHERE number = 3) WHERE number = 2");
  }
  SECTION("an entry is gone") {
    after("DELETE FROM log WHERE number = 2");
  }
  SECTION("the declaration of the key, so that rows have no numbers") {
    after(
        "PRAGMA writable_schema = ON; "
        "UPDATE sqlite_master SET sql = replace(sql, 'INTEGER PRIMARY', 'INTEGER PdIMARY') WHERE name = 'log'");
  }
  SECTION("an own event") {
    after("UPDATE pending SET sum = sum + 1");
  }
}

TEST_CASE("a batch is written completely or not at all") {
  const Home home;
  Store store = home.open();
  (void)store.load();
  store.write(std::vector<WriteAheadRecord>{core::PromiseMade{1, 1}});
  // The last record says that this node has begun again elsewhere.
  CHECK_THROWS_AS(store.write(std::vector<WriteAheadRecord>{core::PromiseMade{2, 1}, core::EventAccepted{event(1)},
                                                            core::EventsDecided{0}, core::EventAccepted{event(2)},
                                                            core::MemoryLost{1, 9}}),
                  StoreError);
  CHECK(store.load().promised == 1);
  CHECK(store.load().pending.empty());
  store.write(std::vector<WriteAheadRecord>{core::PromiseMade{3, 1}});
  CHECK(store.load().promised == 3);
  CHECK(store.load().pending.empty());
}

TEST_CASE("a promise whose name in the store is damaged is not silently forgotten") {
  const tests::Folder folder("fact_name");
  const core::Config config = tests::group_of(3);
  const auto file = folder.path / "store.db";
  net::Store(file, config, 0, "demo").write(std::vector<core::WriteAheadRecord>{core::PromiseMade{2, 1}});
  const std::string name = GENERATE("CAST('prOmise' AS BLOB)", "'promise'");  // one bit of the name, or of its type
  net::Sqlite(file.string()).run(("UPDATE facts SET name = " + name + " WHERE name = CAST('promise' AS BLOB)").c_str());
  CHECK_THROWS_AS(net::Store(file, config, 0, "demo").load(), net::StoreDamaged);
}

TEST_CASE("a deferred snapshot is whole or absent, wherever the process ends") {
  core::Rope state;
  for (char c = 'a'; c < 'm'; ++c) state.append(std::string(100'000, c));
  const core::SnapshotRef first = core::keep({{1, 2}, core::MemberSet{3}, {}, state});
  state.append(std::string(1'500'000, 'z'));
  const core::SnapshotRef second = core::keep({{1, 4}, core::MemberSet{3}, {}, state});
  core::LogWritten log;
  for (core::Seq seq = 1; seq <= 5; ++seq) log.entries.push_back({seq, 1, std::make_shared<const core::Event>()});
  std::set<core::Seq> found;
  for (int steps = 0; steps < 8; ++steps) {
    const Home home;
    {
      Store store = home.open();
      store.defer_snapshots();
      store.write(std::vector<WriteAheadRecord>{log, core::SnapshotTaken{first, {}}});
      store.maintain();
      store.write(std::vector<WriteAheadRecord>{core::SnapshotTaken{second, {1, 2}}});
      for (int i = 0; i < steps; ++i) store.maintain();
    }
    const core::PersistentState loaded = home.open().load();
    found.insert(loaded.applied());
    CHECK(loaded.log.size() == 5);
    CHECK(loaded.log.base().seq == (loaded.applied() == 4 ? 2 : 0));
    if (loaded.snapshot != nullptr) CHECK((loaded.snapshot->bytes == (loaded.applied() == 4 ? second : first)->bytes));
    CHECK(fs::file_size(home.file()) < 3'000'000);  // the chunks of both are stored once
  }
  CHECK(found == std::set<core::Seq>{0, 2, 4});
}
