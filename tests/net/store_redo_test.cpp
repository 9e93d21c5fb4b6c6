// A small batch and its mark go to the disk together. A crash may leave any part of each.
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <catch2/catch.hpp>
#include <cstring>

#include "net/store/redo.hpp"
#include "tests/net/store_files.hpp"
#include "tests/net/writings.hpp"
#include "tests/support/folder.hpp"

namespace {

thread_local std::vector<std::string>* waited_for = nullptr;  // the files for which a test waits, in their order

void note_wait(int descriptor) {
  if (waited_for != nullptr)
    waited_for->push_back(std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(descriptor)).filename());
}

std::vector<core::WriteAheadRecord> batch_with(std::uint64_t number, std::size_t bytes) {
  core::Event event = *tests::event(number);
  event.payload.assign(bytes, static_cast<char>('a' + number));
  const auto shared = std::make_shared<const core::Event>(event);
  return {core::EventAccepted{shared}, core::LogWritten{{{number, 1, shared}}}, core::EventsDecided{number / 2}};
}

// The files and the state after each of four batches.
struct FourBatches {
  explicit FourBatches(std::size_t bytes) {
    net::Store store = folder.open();
    core::PersistentState state;
    for (std::uint64_t number = 1; number <= 4; ++number) {
      store.write(batch_with(number, bytes));
      for (const auto& record : batch_with(number, bytes)) state.apply(record);
      files.push_back(folder.read()), contents.push_back(tests::content_of(state));
    }
  }
  [[nodiscard]] const std::string& log(std::size_t batch) const { return files[batch].at("store.db-wal"); }
  [[nodiscard]] const std::string& marks(std::size_t batch) const { return files[batch].at("store.db-marks"); }
  void leave(const std::string& log, const std::string& marks) const {
    folder.restore({{"store.db", files.back().at("store.db")}, {"store.db-wal", log}, {"store.db-marks", marks}});
  }
  [[nodiscard]] std::string start() const { return tests::content_of(folder.open().load()); }

  tests::StoreFolder folder{"store_redo"};
  std::vector<tests::Files> files;
  std::vector<std::string> contents;
};

}  // namespace

// These replace the functions of the C library, for SQLite too.
extern "C" int fdatasync(int descriptor) {
  note_wait(descriptor);
  return static_cast<int>(syscall(SYS_fdatasync, descriptor));
}

extern "C" int sync_file_range(int descriptor, off64_t offset, off64_t count, unsigned flags) {
  if ((flags & SYNC_FILE_RANGE_WAIT_AFTER) != 0) note_wait(descriptor);
  return static_cast<int>(syscall(SYS_sync_file_range, descriptor, offset, count, flags));
}

TEST_CASE("the mark of a small batch is written before the log is synced, and that of a large one after") {
  const tests::Folder folder("store_waits");
  const core::Config config = tests::group_of(3);
  net::Store store(folder.path / "store.db", config, 1, "demo");
  const auto waits_of = [&](const std::vector<core::WriteAheadRecord>& batch) {
    std::vector<std::string> files;
    waited_for = &files;
    store.write(batch);
    waited_for = nullptr;
    return files;
  };
  CHECK(waits_of(batch_with(1, 100)) == std::vector<std::string>{"store.db-marks", "store.db-wal"});
  CHECK(waits_of(batch_with(2, 5'000)) == std::vector<std::string>{"store.db-wal", "store.db-marks"});
  CHECK(waits_of({core::PromiseMade{2, 1}}) == std::vector<std::string>{"store.db-wal", "store.db-marks"});
  CHECK(waits_of({core::EventsDecided{2}}).empty());
}

TEST_CASE("after a crash, a small batch is there if the log or the mark has all of it") {
  constexpr std::size_t kSector = 512;
  const FourBatches batches(700);
  std::vector<std::size_t> changed;  // sectors of the mark
  for (std::size_t at = 0; at < batches.marks(3).size(); at += kSector)
    if (batches.marks(3).compare(at, kSector, batches.marks(2), at, kSector) != 0) changed.push_back(at);
  REQUIRE(changed.size() >= 3);
  for (std::size_t written = 0; written < 1U << changed.size(); ++written) {
    std::string marks = batches.marks(2);
    for (std::size_t i = 0; i < changed.size(); ++i)
      if ((written >> i & 1) != 0) marks.replace(changed[i], kSector, batches.marks(3), changed[i], kSector);
    for (std::size_t size = batches.log(2).size(); size < batches.log(3).size() + 1'000; size += 1'000) {
      CAPTURE(written, size);
      const std::string log = batches.log(3).substr(0, size);
      batches.leave(log, marks);
      const std::string& expected = batches.contents[log == batches.log(3) || marks == batches.marks(3) ? 3 : 2];
      CHECK(batches.start() == expected);
      CHECK(batches.start() == expected);
    }
  }
}

TEST_CASE("only the last batch is redone, and only a small one") {
  SECTION("two are missing") {
    const FourBatches batches(100);
    batches.leave(batches.log(1), batches.marks(3));
    CHECK_THROWS_AS(batches.start(), net::StoreDamaged);
  }
  SECTION("it is large") {
    const FourBatches batches(2'100);  // twice in its batch
    batches.leave(batches.log(2), batches.marks(3));
    CHECK_THROWS_AS(batches.start(), net::StoreDamaged);
  }
}

TEST_CASE("a start that ends before the last batch is redone leaves it to the next") {
  const FourBatches batches(100);
  batches.leave(batches.log(2), batches.marks(3));  // as a copy: so the start replaces the marks
  { const net::SealedDatabase opened(batches.folder.file(), "n2 of group demo (n1 n2 n3)", net::CopiedStore::use); }
  CHECK(batches.start() == batches.contents[3]);
}

TEST_CASE("marks without a redo record are read as version 3 wrote them, and those of a later version are refused") {
  const std::uint64_t version = GENERATE(3U, 5U);
  const FourBatches batches(5'000);
  std::string marks = batches.marks(3);
  for (std::size_t at = 0; at < marks.size(); at += marks.size() / 2) {
    std::array<std::uint64_t, 7> words{};  // magic, version, number, birth, sum; and two that were zero
    std::memcpy(words.data(), &marks[at], 4 * sizeof version);
    words[1] = version;
    words[4] = core::checksum({reinterpret_cast<const char*>(words.data()), 4 * sizeof version});
    std::memcpy(&marks[at], words.data(), sizeof words);
  }
  batches.leave(batches.log(3), marks);
  if (version == 3) CHECK(batches.start() == batches.contents[3]);
  if (version == 5) CHECK_THROWS_WITH(batches.start(), Catch::Contains("written by a newer bellwether"));
  batches.leave(batches.log(2), marks);
  if (version == 3) CHECK_THROWS_WITH(batches.start(), Catch::Contains("the last 1 are missing"));
}

TEST_CASE("a redo record has the effect of its batch, and never more bytes than it may") {
  const std::vector<core::WriteAheadRecord> batch = batch_with(1, 300);
  const std::string redo = net::encode_redo(batch, 4'000);
  core::PersistentState written, redone;
  for (const auto& record : batch) written.apply(record);
  const auto decoded = net::decode_redo(redo);
  for (const auto& record : decoded.value()) redone.apply(record);
  CHECK(tests::content_of(redone) == tests::content_of(written));
  CHECK(net::encode_redo(batch, redo.size() - 1).empty());
  CHECK_FALSE(net::decode_redo(redo.substr(0, 100)).has_value());
  CHECK_FALSE(net::decode_redo("\x09").has_value());
}
