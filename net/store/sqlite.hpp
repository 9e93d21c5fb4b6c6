// A thin layer over SQLite's C interface: RAII and exceptions.
#pragma once

#include <sqlite3.h>

#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>

namespace net {

// An operation on the file failed. what() tells why and what to do.
struct StoreError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// The file belongs to the node, but its content is damaged: the node has lost its state. See Store::forget().
struct StoreDamaged : StoreError {
  using StoreError::StoreError;
};

// The file is complete, but was copied to where it is: it may be older than the original.
struct StoreCopied : StoreError {
  explicit StoreCopied(const std::string& file);
};

// The file may be complete, but the node is known to have had a later state.
struct StoreOutdated : StoreDamaged {
  using StoreDamaged::StoreDamaged;
};

// Another process has begun as this node, with another store.
struct StoreReplaced : StoreError {
  using StoreError::StoreError;
};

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
  // Closing the database leaves its write-ahead log as it is.
  void keep_log() { sqlite3_db_config(database_.get(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr); }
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
