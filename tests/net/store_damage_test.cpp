// Damages every part of every file of a store: either the node starts with exactly what it had written, or it is told
// that it has lost its memory.
#include <algorithm>
#include <catch2/catch.hpp>
#include <functional>
#include <map>
#include <set>

#include "tests/net/store_files.hpp"
#include "tests/net/writings.hpp"

namespace {

using core::WriteAheadRecord;
using tests::content_of;
using tests::Files;

constexpr std::size_t kPage = 4096;

class Damages {
 public:
  // Writes a store in batches; some are in the database file already, others only in the write-ahead log.
  // The last batch has a redo record if `redo` says so.
  explicit Damages(int batches, bool redo = false) {
    tests::Writings writings(3);
    const auto write = [&](int count) {
      net::Store store = folder_.open();
      (void)store.load();
      for (int batch = 0; batch < count; ++batch) {
        store.write(std::vector<WriteAheadRecord>{writings.next(), writings.next()});
        if (batch == count / 2) older_ = folder_.read();
      }
      store.write(std::vector{redo ? writings.next_event() : writings.next_promise()});
      newest_ = folder_.read();
    };
    write(batches), write(batches);
    content_ = content_of(writings.expected());
  }

  [[nodiscard]] const Files& newest() const { return newest_; }
  [[nodiscard]] const Files& older() const { return older_; }
  [[nodiscard]] const tests::StoreFolder& folder() const { return folder_; }
  [[nodiscard]] int harmless() const { return harmless_; }
  [[nodiscard]] int noticed() const { return noticed_; }

  // What is wrong with the start after this damage. Empty: nothing.
  std::string judge(const Files& files) {
    folder_.restore(files);
    try {
      net::Store store = folder_.open();
      if (content_of(store.load()) != content_) return "it starts with another state";
      if (store.incarnation() != 3) return "it starts with incarnation " + std::to_string(store.incarnation());
      ++harmless_;
      return "";
    } catch (const net::StoreDamaged& damage) {
      ++noticed_;
      return std::string(damage.what()).find("store.db") == std::string::npos ? "it does not name the file" : "";
    } catch (const net::StoreError& error) {
      const auto version = [](const Files& of) { return of.at("store.db").substr(60, 4); };
      const bool newer = std::string(error.what()).find("newer bellwether") != std::string::npos;
      if (newer && version(files) > version(newest_)) return "";  // nothing tells that from a newer format
      return std::string("it does not start: ") + error.what();
    }
  }
  void check(const std::string& name, const std::string& what, const std::function<void(std::string&)>& damage) {
    Files files = newest_;
    damage(files.at(name));
    const std::string wrong = judge(files);
    INFO(name << ": " << what << ": " << wrong);
    CHECK(wrong.empty());
  }

 private:
  tests::StoreFolder folder_{"store_damage"};
  Files newest_, older_;
  std::string content_;
  int harmless_ = 0, noticed_ = 0;
};

}  // namespace

TEST_CASE("a flipped bit anywhere in a store is harmless or noticed") {
  Damages damages(12, GENERATE(false, true));
  for (const auto& [name, bytes] : damages.newest())
    for (std::size_t at = 0; at < bytes.size(); at += at % kPage < 100 ? 1 : 61)
      damages.check(name, "bit " + std::to_string(at % 8) + " of byte " + std::to_string(at),
                    [&](std::string& file) { file[at] = static_cast<char>(file[at] ^ (1 << at % 8)); });
  CHECK(damages.noticed() > 1000);
}

TEST_CASE("files of a store that are cut, overwritten, missing or old are harmless or noticed") {
  Damages damages(12, GENERATE(false, true));
  for (const auto& [name, bytes] : damages.newest()) {
    for (std::size_t at = 0; at < bytes.size(); at += kPage / 4) {
      damages.check(name, "cut at " + std::to_string(at), [&](std::string& file) { file.resize(at); });
      damages.check(name, "zeros at " + std::to_string(at), [&](std::string& file) {
        std::fill_n(file.begin() + static_cast<std::ptrdiff_t>(at), std::min(kPage / 4, file.size() - at), '\0');
      });
    }
    const std::string& older = damages.older().at(name);
    for (std::size_t at = 0; at + kPage <= std::min(bytes.size(), older.size()); at += kPage)
      damages.check(name, "an old block at " + std::to_string(at),
                    [&](std::string& file) { file.replace(at, kPage, older, at, kPage); });
    damages.check(name, "an old copy of it", [&](std::string& file) { file = older; });
    Files without = damages.newest();
    without.erase(name);
    INFO(name << " is missing");
    CHECK(damages.judge(without).empty());
  }
  CHECK(damages.noticed() > 50);
}

TEST_CASE("deleted rows are noticed") {
  Damages damages(12);
  for (const char* change : {"DELETE FROM log WHERE number = (SELECT max(number) FROM log)", "DELETE FROM log",
                             "DELETE FROM pending", "DELETE FROM facts WHERE name = x'70726F6D697365'",  // promise
                             "DELETE FROM facts WHERE name = x'6261746368'", "DROP TABLE pending"}) {    // batch
    INFO(change);
    damages.folder().restore(damages.newest());
    net::Sqlite(damages.folder().file().string()).run(change);
    CHECK_THROWS_AS(damages.folder().open().load(), net::StoreDamaged);
  }
}

// A crash between a commit and its mark: the last batch may be on the disk, in parts, or not at all.
TEST_CASE("a batch that was never synced is cut off and counts as no damage") {
  const tests::StoreFolder folder("store_tail");
  Files before, after;
  std::string content, next_content;
  {
    tests::Writings writings(4);
    net::Store store = folder.open();
    (void)store.load();
    for (int batch = 0; batch < 6; ++batch) {
      content = content_of(writings.expected());
      before = folder.read();
      store.write(std::vector<WriteAheadRecord>{writings.next(), writings.next()});
    }
    next_content = content_of(writings.expected());
    after = folder.read();
  }
  const std::string& log = after.at("store.db-wal");
  const std::size_t synced = before.at("store.db-wal").size();
  REQUIRE(log.size() > synced);
  const auto state_with = [&](const std::string& torn) {
    Files files = before;
    files["store.db-wal"] = torn;
    folder.restore(files);
    return content_of(folder.open().load());
  };
  for (std::size_t size = synced; size < log.size(); size += 97) {
    CHECK(state_with(log.substr(0, size)) == content);
    std::string holes = log;
    holes[size] = static_cast<char>(~holes[size]);
    CHECK(state_with(holes) == content);
  }
  CHECK(state_with(log) == next_content);
}

TEST_CASE("only the news that own events are decided may be lost unnoticed") {
  const tests::StoreFolder folder{"store_decided"};
  const auto accepted = [](std::uint64_t number, std::size_t bytes = 0) -> std::vector<WriteAheadRecord> {
    core::Event event;
    event.id = {1, number}, event.payload.resize(bytes);
    return {core::EventAccepted{std::make_shared<const core::Event>(event)}};
  };
  Files before, decided, later, large;
  {
    net::Store store = folder.open();
    store.write(accepted(1)), before = folder.read();
    store.write(std::vector<WriteAheadRecord>{core::EventsDecided{1}}), decided = folder.read();
    store.write(accepted(2)), later = folder.read();
    store.write(accepted(3, 5'000)), large = folder.read();
  }
  const auto pending = [&](Files files, const Files& log_of) {
    files.at("store.db-wal") = log_of.at("store.db-wal");
    folder.restore(files);
    return folder.open().load().pending.size();
  };
  CHECK(pending(decided, decided) == 0);  // a killed process keeps it
  CHECK(pending(decided, before) == 1);
  CHECK(pending(later, later) == 1);
  CHECK(pending(later, decided) == 1);  // the second event, from its mark
  CHECK(pending(later, before) == 2);
  CHECK_THROWS_AS(pending(large, later), net::StoreDamaged);
}

TEST_CASE("batches are synced again after one that was not") {
  const tests::StoreFolder folder{"store_syncs"};
  net::SealedDatabase database(folder.file(), "n1", net::CopiedStore::refuse);
  constexpr std::int64_t kNormal = 1, kFull = 2;
  for (const net::Sync sync : {net::Sync::now, net::Sync::with_next, net::Sync::now})
    database.transact(
        [&] { CHECK(database.sqlite().number("PRAGMA synchronous") == (sync == net::Sync::now ? kFull : kNormal)); },
        sync);
}

TEST_CASE("pages that a store frees are not written once more") {
  const tests::StoreFolder folder{"store_freed"};
  net::SealedDatabase database(folder.file(), "n1", net::CopiedStore::refuse);
  CHECK(database.sqlite().number("PRAGMA secure_delete") == 0);
}

TEST_CASE("a store that is an old copy or was copied is noticed") {
  using net::CopiedStore;
  const tests::StoreFolder folder("store_copy");
  const auto write = [&](core::Epoch epoch) {
    net::Store store = folder.open(CopiedStore::refuse);
    (void)store.load();
    store.write(std::vector<WriteAheadRecord>{core::PromiseMade{epoch, 1}});
    return folder.read();
  };
  const Files old = write(1);
  const Files newest = write(2);
  const auto overwrite = [&](const Files& files) {  // as `cp` does: the files stay, their content is replaced
    for (const auto& [name, bytes] : files)
      std::ofstream(folder.path() / name, std::ios::binary).write(bytes.data(), std::streamsize(bytes.size()));
  };
  SECTION("a copy over it") {
    overwrite(old);
    CHECK_THROWS_AS(folder.open(CopiedStore::refuse), net::StoreDamaged);
    CHECK_THROWS_AS(folder.open(CopiedStore::use), net::StoreDamaged);  // it is not only copied, but old
  }
  SECTION("a copy in place of it") {
    folder.restore(newest);
    CHECK_THROWS_AS(folder.open(CopiedStore::refuse), net::StoreCopied);
    CHECK(folder.open(CopiedStore::use).load().promised == 2);
    CHECK(folder.open(CopiedStore::refuse).load().promised == 2);  // it was accepted once and for all
  }
  SECTION("a folder that is moved is no copy") {
    const std::filesystem::path elsewhere = folder.path().string() + "_moved";
    std::filesystem::rename(folder.path(), elsewhere);
    std::filesystem::rename(elsewhere, folder.path());
    CHECK(folder.open(CopiedStore::refuse).load().promised == 2);
  }
}

TEST_CASE("a store of version 1 is taken over") {
  const tests::StoreFolder folder("store_version");
  { (void)folder.open(); }
  const auto downgrade = [&](const char* more) {
    net::Sqlite(folder.file().string())
        .run(("DELETE FROM facts WHERE name = x'6261746368'; " + std::string(more)).c_str());
    net::Sqlite(folder.file().string()).run("PRAGMA user_version = 1");
    std::filesystem::remove(folder.file().string() + "-marks");
  };
  downgrade("");
  CHECK(folder.open().incarnation() == 2);
  CHECK(folder.open(net::CopiedStore::refuse).incarnation() == 3);
  downgrade("DELETE FROM facts");  // its process was killed before it had written the owner
  CHECK(folder.open().incarnation() == 1);
}

TEST_CASE("a store of version 3, with a row for each entry, is taken over") {
  const tests::StoreFolder folder("store_rows");
  const std::vector<core::Entry> entries{{1, 1, tests::event(1)}, {2, 1, tests::event(2)}};
  {
    net::SealedDatabase database(folder.file(), "n2 of group demo (n1 n2 n3)", net::CopiedStore::refuse);
    net::Statement insertion(database.sqlite(), "INSERT INTO log VALUES (?, ?, ?)");
    for (const core::Entry& entry : entries)
      database.transact([&] { database.insert(insertion, entry.seq, net::bytes_of(entry)); });
    database.sqlite().run("PRAGMA user_version = 3");
  }
  core::Log expected;
  expected.write(entries);
  CHECK(folder.open().load().log == expected);
  CHECK(net::Sqlite(folder.file().string()).number("PRAGMA user_version") == 5);  // older programs cannot read it
}

TEST_CASE("a store of version 2 is taken over, with the results of clients in its snapshot") {
  const tests::StoreFolder folder("store_snapshot");
  { (void)folder.open(); }
  const core::EventId one = core::EventId::of(0, 1), two = core::EventId::of(1, 1);
  using Key = std::pair<std::string, std::uint64_t>;
  const std::map<Key, core::ClientTable::Result> results{{{"a", 7}, {one, 3, ""}}, {{"b", 1}, {two, 4, "late"}}};
  const std::map<std::uint64_t, Key> by_age{{11, {"b", 1}}, {12, {"a", 7}}};
  const std::map<std::uint64_t, std::uint64_t> last{{0, 1}, {1, 1}};
  const std::string snapshot = net::bytes_of(core::Point{1, 5}, core::MemberSet::all(3), last, std::set{two},
                                             core::CrashVector{}, results, by_age);
  {
    net::SealedDatabase database(folder.file(), "n2 of group demo (n1 n2 n3)", net::CopiedStore::refuse);
    database.transact([&] {
      database.put_fact("snapshot", snapshot + net::bytes_of(std::string("applications")));
      database.put_fact("base", net::bytes_of(core::Point{1, 5}));
    });
    database.sqlite().run("PRAGMA user_version = 2");
  }
  const auto call_version = [&](int version) {
    net::Sqlite(folder.file().string()).run(("PRAGMA user_version = " + std::to_string(version)).c_str());
  };
  for (int start = 0; start < 4; ++start) {
    if (start >= 2) call_version(start);  // with a snapshot of today, as version 2 wrote it in the end, and version 3
    const core::PersistentState state = folder.open().load();
    REQUIRE(state.snapshot != nullptr);
    const core::Snapshot& taken_over = state.snapshot->state;
    CHECK(taken_over.at == core::Point{1, 5});
    CHECK(taken_over.applications == "applications");
    REQUIRE(taken_over.clients.result_of("a", 7) != nullptr);
    CHECK(taken_over.clients.result_of("a", 7)->seq == 3);
    CHECK(taken_over.clients.result_of("b", 1)->reason == "late");
    CHECK(taken_over.clients.rejected(two));
  }
}

TEST_CASE("an SQLite without RETURNING is refused with advice") {
  CHECK_THROWS_WITH(net::require_sqlite(3'034'001), "SQLite 3.34 is too old for a node's store; install 3.35 or later");
  CHECK_NOTHROW(net::require_sqlite(3'035'000));
}
