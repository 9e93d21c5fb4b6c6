// The errors that the layer over SQLite reports.
#include <unistd.h>
#include <catch2/catch.hpp>

#include <cerrno>

#include "net/store/sqlite.hpp"
#include "tests/support/folder.hpp"

namespace {

// While it exists, SQLite's writes fail with this error, except those to a write-ahead log.
template <int Error>
class FailingCheckpoints {
 public:
  FailingCheckpoints() { replace_writes(reinterpret_cast<sqlite3_syscall_ptr>(&write_only_log)); }
  ~FailingCheckpoints() { replace_writes(nullptr); }
  FailingCheckpoints(const FailingCheckpoints&) = delete;
  FailingCheckpoints& operator=(const FailingCheckpoints&) = delete;

 private:
  static void replace_writes(sqlite3_syscall_ptr by) {
    sqlite3_vfs* const system = sqlite3_vfs_find(nullptr);
    for (const char* call : {"pwrite", "pwrite64"}) system->xSetSystemCall(system, call, by);
  }

  static ssize_t write_only_log(int file, const void* bytes, std::size_t size, off_t at) {
    if (std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(file)).extension() != ".db")
      return pwrite(file, bytes, size, at);
    errno = Error;
    return -1;
  }
};

}  // namespace

TEST_CASE("a failed checkpoint is reported with its cause") {
  const tests::Folder folder{"sqlite"};
  net::Sqlite database{folder.path / "store.db"};
  database.run("PRAGMA synchronous = OFF; PRAGMA journal_mode = WAL; CREATE TABLE items (bytes)");
  net::Statement fill_log{database, "INSERT INTO items VALUES (zeroblob(5000000))"};
  SECTION("a full disk") {
    const FailingCheckpoints<ENOSPC> failing;
    CHECK_THROWS_WITH(fill_log.run(), Catch::Matchers::EndsWith("disk is full"));
  }
  SECTION("an I/O error") {
    const FailingCheckpoints<EIO> failing;
    CHECK_THROWS_WITH(fill_log.run(), Catch::Matchers::EndsWith("disk I/O error"));
  }
}
