// An SQLite database of a node whose rows are written in batches. Each row has a checksum, the database has the sum of
// all of them and the number of its last batch, and SyncMarks has that number, too. So it is noticed at the next start
// if anything that was on the disk is changed, missing or old. A batch survives a power failure once the write-ahead
// log is synced: by SQLite, or by SyncMarks if the batch has a redo record.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/codec.hpp"
#include "net/store/disk_file.hpp"
#include "net/store/sqlite.hpp"
#include "net/store/sync_marks.hpp"

namespace net {

// Whether a store may be used that was copied to where it is now.
enum class CopiedStore { refuse, use };

// `now`: a batch is on the disk when it is done. `with_next`: it survives the process, but a power failure only once a
// later batch is synced; and if it is lost, nobody notices.
enum class Sync { now, with_next };

class SealedDatabase {
 public:
  // Opens the file or creates it. Throws StoreDamaged if data is missing or changed, else StoreError.
  SealedDatabase(const std::filesystem::path& file, const std::string& owner, CopiedStore copied);

  // Reads one fact, and changes no file. Throws the StoreError that the constructor would for a copy, a newer format or
  // a missing permission. Damage is left to the constructor: the result is nothing then.
  static std::optional<std::string> peek(const std::string& file, CopiedStore copied, std::string_view name);
  // The same for anything else. `read` is called only if there are tables.
  static void inspect(const std::string& file, CopiedStore copied, const std::function<void(Sqlite&)>& read);

  // If the last batch is only there as the redo record in its mark, has `change` write it again from that. REQUIRES: it
  // is called before any other change.
  void redo_last_batch(const std::function<void(std::string_view redo)>& change);
  // Runs a change as one batch: it is written completely or not at all. With a redo record of at most
  // SyncMarks::kRedoBytes, the batch and its mark go to the disk together.
  void transact(const std::function<void()>& change, Sync sync = Sync::now, std::string redo = {});
  // The older version that has written it, until update() has come; else 0.
  [[nodiscard]] std::int64_t old_version() const { return old_version_; }
  // The same as transact(); from then on the database is of the newest version.
  void update(const std::function<void()>& change);
  [[noreturn]] void damaged(const std::string& what) const;

  void put_fact(std::string_view name, const std::string& bytes);
  void erase_fact(std::string_view name);
  // Nothing: there is no such row.
  [[nodiscard]] std::optional<std::string> fact(std::string_view name);
  // Runs a statement that inserts `number, bytes, sum`.
  void insert(Statement& insertion, std::uint64_t number, std::string_view bytes);
  // Runs a statement that deletes rows and returns their `sum`.
  void remove(Statement& removal);
  // The bytes of a row: `number, bytes, sum`.
  [[nodiscard]] std::string_view checked_row(const Statement& row, const char* what) const;
  [[nodiscard]] static bool is_intact(const Statement& row);
  void check_pages();

  [[nodiscard]] Sqlite& sqlite() { return database_; }

 private:
  struct FactStatements {
    explicit FactStatements(Sqlite& database);
    Statement put, get;
  };

  void open(const std::string& owner, CopiedStore copied);
  void rewrite_recovered();
  void set_version(std::int64_t version);
  void make_tables(const std::string& owner);
  void seal_unsealed(const std::string& owner);
  void check_facts();
  void check_seal(const Mark& mark);
  [[nodiscard]] std::uint64_t sum_of_rows();

  std::string file_;
  SyncMarks marks_;
  Sqlite database_;
  Statement begin_, commit_, rollback_;
  std::optional<FactStatements> facts_;  // set once the tables exist
  std::vector<DiskFile> names_;          // of its files; closing these keeps SQLite's locks
  std::int64_t old_version_ = 0;
  std::string to_redo_;      // the redo record of the batch after the last one
  bool syncs_ = true;        // SQLite syncs each commit
  std::uint64_t batch_ = 0;  // number of the last one; those with Sync::with_next do not count
  std::uint64_t total_ = 0;  // the sum of the checksums of all rows but the one that has this sum
};

template <class... Values>
std::string bytes_of(const Values&... values) {
  core::Writer out;
  (out.put(values), ...);
  return out.take();
}

}  // namespace net
