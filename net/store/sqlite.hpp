// A thin layer over SQLite's C interface: RAII and exceptions.
#pragma once

#include <sqlite3.h>

#include <memory>
#include <string>
#include <string_view>

#include "net/store/store_error.hpp"

namespace net {

// Throw StoreError: if the library is too old; if the file or folder exists, and this user cannot read and write it.
void require_sqlite(int version = sqlite3_libversion_number());
void require_access(const std::string& path);

class Sqlite {
 public:
  // Opens the file or creates it. Throws StoreError, as all functions below do.
  explicit Sqlite(const std::string& file);

  void run(const char* sql);  // for statements without results
  [[nodiscard]] std::int64_t number(const char* sql);
  [[nodiscard]] std::string text(const char* sql);
  // Closing the database leaves its write-ahead log as it is. After a failure, a checkpoint could put pages into the
  // database that the log has only in the cache.
  void keep_log() const { sqlite3_db_config(database_.get(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr); }
  [[nodiscard]] bool was_full() const { return sqlite3_errcode(database_.get()) == SQLITE_FULL; }  // in the last call
  // Throws the last error, with the file's name.
  [[noreturn]] void fail(const std::string& doing) const;
  [[noreturn]] void damaged(const std::string& what) const {
    throw StoreDamaged(file_ + ": is damaged (" + what + ")");
  }

 private:
  friend class Statement;
  [[noreturn]] void fail_to_prepare() const;
  struct Close {
    void operator()(sqlite3* database) const { sqlite3_close(database); }
  };
  std::string file_;
  std::unique_ptr<sqlite3, Close> database_;
};

// A prepared statement. Parameters and columns count from 0.
class Statement {
 public:
  // REQUIRES: the database outlives the statement.
  Statement(Sqlite& database, const char* sql);

  Statement& bind(int parameter, std::int64_t value);
  Statement& bind(int parameter, std::string_view value);  // bytes; REQUIRES: they outlive the run
  // Runs the statement and ignores its rows.
  void run();
  // Moves to the next row. False: there is none, and the statement can be run again.
  bool next();
  // Leaves out the rows that are still to come.
  Statement& reset() { return sqlite3_reset(statement_.get()), *this; }
  [[nodiscard]] std::int64_t number(int column) const { return sqlite3_column_int64(statement_.get(), column); }
  [[nodiscard]] std::string_view bytes(int column) const;  // valid until the next step

 private:
  struct Finalize {
    void operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }
  };
  Sqlite* database_;
  std::unique_ptr<sqlite3_stmt, Finalize> statement_;
};

}  // namespace net
