#include "net/store/sqlite.hpp"

#include <unistd.h>
#include <cerrno>
#include <cstring>

namespace net {
namespace {

// As SQLite's own automatic checkpoint, which ignores errors: a failed sync of the log would go unnoticed.
int checkpoint_long_log(void* /*context*/, sqlite3* database, const char* name, int pages) {
  constexpr int kMostPages = 1'000;
  const int code = pages < kMostPages ? SQLITE_OK : sqlite3_wal_checkpoint(database, name);
  return code == SQLITE_BUSY || code == SQLITE_LOCKED ? SQLITE_OK : code;
}

}  // namespace

void require_sqlite(int version) {
  if (version < 3'035'000)
    throw StoreError("SQLite 3." + std::to_string(version / 1'000 % 1'000) +
                     " is too old for a node's store; install 3.35 or later");
}

void require_access(const std::string& path) {
  if (access(path.c_str(), R_OK | W_OK) == 0 || errno == ENOENT) return;
  throw StoreError(path + ": cannot be read and written: " + std::strerror(errno) +
                   "; give the folder and all its files to the user of this node (chown -R, chmod -R u+rw)");
}

Sqlite::Sqlite(const std::string& file) : file_{file} {
  require_sqlite();  // SQLite reports both as it reports damage
  for (const char* part : {"", "-wal", "-shm", "-journal"}) require_access(file + part);
  // No locks for each call and each allocation: one thread at a time uses a database, and nobody reads the statistics.
  [[maybe_unused]] static const int configured = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
  constexpr int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX;
  sqlite3* made = nullptr;
  const int code = sqlite3_open_v2(file.c_str(), &made, flags, nullptr);
  database_.reset(made);
  if (code != SQLITE_OK) fail("open it");
  sqlite3_wal_hook(made, &checkpoint_long_log, nullptr);
}

void Sqlite::fail(const std::string& doing) const {
  const int code = database_ == nullptr ? SQLITE_NOMEM : sqlite3_errcode(database_.get());
  if (code == SQLITE_NOMEM) throw std::bad_alloc{};
  std::string why = sqlite3_errmsg(database_.get());
  if (code == SQLITE_BUSY) why = "another process uses it; stop that first, or give this node a folder of its own";
  // The header of a damaged file may say that nobody can write it.
  const bool read_only = code == SQLITE_READONLY && sqlite3_extended_errcode(database_.get()) == SQLITE_READONLY &&
                         access(file_.c_str(), W_OK) == 0;
  if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB || read_only)
    throw StoreDamaged(file_ + ": is damaged (" + why + ")");
  if (code == SQLITE_IOERR || code == SQLITE_FULL) keep_log();
  throw StoreError(file_ + ": cannot " + doing + ": " + why);
}

// The text of a statement never changes: if SQLite does not understand it, the tables are not as they were made.
void Sqlite::fail_to_prepare() const {
  if (sqlite3_errcode(database_.get()) == SQLITE_ERROR)
    throw StoreDamaged(file_ + ": is damaged (" + sqlite3_errmsg(database_.get()) + ")");
  fail("read or write it");
}

void Sqlite::run(const char* sql) {
  if (sqlite3_exec(database_.get(), sql, nullptr, nullptr, nullptr) != SQLITE_OK)
    fail("run \"" + std::string(sql) + '"');
}

std::int64_t Sqlite::number(const char* sql) {
  Statement statement(*this, sql);
  return statement.next() ? statement.number(0) : 0;
}

std::string Sqlite::text(const char* sql) {
  Statement statement(*this, sql);
  return statement.next() ? std::string(statement.bytes(0)) : std::string();
}

Statement::Statement(Sqlite& database, const char* sql) : database_{&database} {
  sqlite3_stmt* made = nullptr;
  if (sqlite3_prepare_v3(database.database_.get(), sql, -1, SQLITE_PREPARE_PERSISTENT, &made, nullptr) != SQLITE_OK)
    database.fail_to_prepare();
  statement_.reset(made);
}

Statement& Statement::bind(int parameter, std::int64_t value) {
  if (sqlite3_bind_int64(statement_.get(), parameter + 1, value) != SQLITE_OK) database_->fail("write it");
  return *this;
}

Statement& Statement::bind(int parameter, std::string_view value) {
  const int code = sqlite3_bind_blob64(statement_.get(), parameter + 1, value.data(), value.size(), SQLITE_STATIC);
  if (code != SQLITE_OK) database_->fail("write it");
  return *this;
}

void Statement::run() {
  while (next()) {
  }
}

bool Statement::next() {
  const int code = sqlite3_step(statement_.get());
  if (code == SQLITE_ROW) return true;
  sqlite3_reset(statement_.get());  // only now does the database tell the error of a checkpoint
  if (code != SQLITE_DONE) database_->fail("write it");
  return false;
}

std::string_view Statement::bytes(int column) const {
  const auto* data = static_cast<const char*>(sqlite3_column_blob(statement_.get(), column));
  return {data, static_cast<std::size_t>(sqlite3_column_bytes(statement_.get(), column))};
}

}  // namespace net
