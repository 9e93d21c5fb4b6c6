#include "net/store/sealed_database.hpp"

#include <utility>

#include "core/base/check.hpp"
#include "core/order/snapshot.hpp"
#include "net/store/private_path.hpp"

namespace net {
namespace {

constexpr std::int64_t kApplication = 0x62656C6C;  // "bell"
constexpr std::int64_t kUnsealed = 1;              // the version before rows were sealed
constexpr std::int64_t kSealed = 2;                // the first one after that; its snapshots were different
constexpr std::int64_t kVersion = 5;          // until 3, a row had one entry or event; until 4, the snapshot was a fact
constexpr std::string_view kBatch = "batch";  // the fact with the number of the last batch and the sum of all rows
// The sum comes first, so that SQLite need not read a row to delete it.
constexpr const char* kMakeSnapshotTable =
    "CREATE TABLE IF NOT EXISTS snapshot (number INTEGER PRIMARY KEY, sum INTEGER, bytes BLOB)";

std::int64_t sum_of(std::string_view key, std::string_view bytes) {
  std::string row;
  row.reserve(key.size() + 1 + bytes.size());
  return static_cast<std::int64_t>(core::checksum(row.append(key).append(1, '=').append(bytes)));
}

// A greater version may be a flipped bit, too. Only the operator can tell.
std::int64_t checked_version(Sqlite& database, const std::string& file, bool marked) {
  const std::int64_t version = database.number("PRAGMA user_version");
  const bool ours = database.number("PRAGMA application_id") == kApplication;
  if (!ours && !marked) throw StoreError(file + ": is a database, but not of a bellwether node; choose another folder");
  if (!ours || version < kUnsealed) throw StoreDamaged(file + ": is damaged (its header is wrong)");
  if (version > kVersion)
    throw StoreError(file + ": is of version " + std::to_string(version) +
                     ", written by a newer bellwether; this one knows version " + std::to_string(kVersion) +
                     ". Start the node with the newer one; if there was none, the file is damaged: delete it");
  return version;
}

}  // namespace

SealedDatabase::FactStatements::FactStatements(Sqlite& database)
    : put{database, "INSERT OR REPLACE INTO facts VALUES (?, ?, ?)"},
      get{database, "SELECT name, bytes, sum FROM facts WHERE name = ?"} {}

SealedDatabase::SealedDatabase(const std::filesystem::path& file, const std::string& owner, CopiedStore copied)
    : file_{file.string()},
      marks_{file_},
      database_{file_},
      begin_{database_, "BEGIN IMMEDIATE"},
      commit_{database_, "COMMIT"},
      rollback_{database_, "ROLLBACK"} {
  open(owner, copied);
  const std::string found = fact("owner").value_or("nobody");
  if (found != owner)
    throw StoreError(file_ + ": belongs to " + found + ", not to " + owner + "; choose another folder");
  if (old_version_ != 0) database_.run(kMakeSnapshotTable);
  sync_folder(file.parent_path());  // SQLite ignores the result of that
  for (const char* part : {"", "-wal", "-marks"}) names_.emplace_back(file_ + part, O_PATH);
}

// Nothing is changed before all is known to be there.
void SealedDatabase::open(const std::string& owner, CopiedStore copied) {
  database_.run("PRAGMA locking_mode = EXCLUSIVE");
  const bool empty = database_.number("SELECT count(*) FROM sqlite_master") == 0;
  const bool marked = marks_.exist();
  const std::optional<Mark> mark = marked ? marks_.newest() : Mark{};
  if (!mark) damaged("its marks, in " + file_ + "-marks, are wrong");
  const std::int64_t found = empty ? 0 : checked_version(database_, file_, marked);
  if (mark->number > 0 && found < kSealed) damaged(empty ? "it is missing or empty" : "it is an old one");
  if (found >= kSealed && !marked) damaged("its marks, in " + file_ + "-marks, are missing");
  for (const char* part : {"", "-wal", "-marks"}) make_private(file_ + part);
  rewrite_recovered();
  if (empty) database_.run("PRAGMA auto_vacuum = INCREMENTAL");
  database_.run("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA journal_size_limit = 8388608");
  database_.run("PRAGMA secure_delete = OFF");  // Debian's SQLite would write each freed page once more, with zeros
  if (!marked) marks_.create({});
  if (empty) return make_tables(owner);
  facts_.emplace(database_);
  check_facts();
  old_version_ = found < kVersion ? found : 0;
  if (found == kUnsealed) return seal_unsealed(owner);
  check_seal(*mark);
  if (!marks_.copied()) return;
  if (copied == CopiedStore::refuse) throw StoreCopied(file_);
  marks_.create(to_redo_.empty() ? Mark{batch_} : *mark);
}

// What the last process has left may be only in the cache: it was killed, or a sync has failed. New batches would lie
// behind a hole. The pages of the database itself are in the log until a checkpoint has synced them.
void SealedDatabase::rewrite_recovered() {
  try {
    for (const char* part : {"-wal", "-marks"}) rewrite_file(file_ + part);
  } catch (const StoreError&) {
    database_.keep_log();
    throw;
  }
}

std::optional<std::string> SealedDatabase::peek(const std::string& file, CopiedStore copied, std::string_view name) {
  std::optional<std::string> found;
  inspect(file, copied, [&](Sqlite& database) {
    FactStatements facts(database);
    if (facts.get.bind(0, name).next() && facts.get.number(2) == sum_of(name, facts.get.bytes(1)))
      found = facts.get.bytes(1);
  });
  return found;
}

void SealedDatabase::inspect(const std::string& file, CopiedStore copied, const std::function<void(Sqlite&)>& read) {
  require_sqlite();
  SyncMarks marks(file);
  if (marks.exist() && marks.newest() && marks.copied() && copied == CopiedStore::refuse) throw StoreCopied(file);
  if (!std::filesystem::is_regular_file(file)) return;
  try {
    Sqlite database(file);
    if (std::filesystem::exists(file + "-wal")) database.keep_log();
    database.run("PRAGMA locking_mode = EXCLUSIVE");
    if (database.number("SELECT count(*) FROM sqlite_master") == 0) return;
    checked_version(database, file, marks.exist());
    read(database);
  } catch (const StoreDamaged&) {
  }
}

void SealedDatabase::set_version(std::int64_t version) {
  database_.run(("PRAGMA user_version = " + std::to_string(version)).c_str());
}

void SealedDatabase::make_tables(const std::string& owner) {
  transact([&] {
    database_.run(
        "CREATE TABLE facts (name BLOB PRIMARY KEY, bytes BLOB, sum INTEGER) WITHOUT ROWID;"
        "CREATE TABLE log (number INTEGER PRIMARY KEY, bytes BLOB, sum INTEGER);"
        "CREATE TABLE pending (number INTEGER PRIMARY KEY, bytes BLOB, sum INTEGER);"
        "PRAGMA application_id = 0x62656C6C");
    database_.run(kMakeSnapshotTable);
    set_version(kVersion);
    facts_.emplace(database_);
    put_fact("owner", owner);
  });
}

// A store of version 1 has no owner if its process was killed during the first start.
void SealedDatabase::seal_unsealed(const std::string& owner) {
  total_ = sum_of_rows();
  transact([&] {
    set_version(kSealed);
    if (!fact("owner")) put_fact("owner", owner);
  });
}

void SealedDatabase::update(const std::function<void()>& change) {
  transact([&] {
    set_version(kVersion);
    change();
  });
  old_version_ = 0;
}

void SealedDatabase::check_seal(const Mark& mark) {
  total_ = sum_of_rows();
  std::uint64_t total = 0;
  if (const auto bytes = fact(kBatch)) {
    core::Reader in(*bytes);
    in.get(batch_), in.get(total);
  }
  if (mark.number == batch_ + 1) to_redo_ = mark.redo;
  if (mark.number > batch_ && to_redo_.empty())
    damaged("of " + std::to_string(mark.number) + " batches that were written, the last " +
            std::to_string(mark.number - batch_) + " are missing in it and in " + file_ + "-wal");
  if (total != total_) damaged("rows are missing or old");
}

// A fact whose name is damaged would seem never to have been written, while its sum still counts.
void SealedDatabase::check_facts() {
  for (Statement rows(database_, "SELECT name FROM facts"); rows.next();)
    if (!fact(std::string(rows.bytes(0)))) damaged("a row cannot be found by its name");
}

std::uint64_t SealedDatabase::sum_of_rows() {
  std::uint64_t total = 0;
  Statement rows(database_,
                 "SELECT sum FROM facts WHERE name != x'6261746368'"  // kBatch
                 " UNION ALL SELECT sum FROM log UNION ALL SELECT sum FROM pending");
  while (rows.next()) total += static_cast<std::uint64_t>(rows.number(0));
  if (database_.number("SELECT count(*) FROM sqlite_master WHERE name = 'snapshot'") == 0) return total;
  for (Statement parts(database_, "SELECT sum FROM snapshot"); parts.next();)
    total += static_cast<std::uint64_t>(parts.number(0));
  return total;
}

void SealedDatabase::redo_last_batch(const std::function<void(std::string_view)>& change) {
  if (const std::string redo = std::exchange(to_redo_, {}); !redo.empty()) transact([&] { change(redo); });
}

void SealedDatabase::transact(const std::function<void()>& change, Sync sync, std::string redo) {
  core::check(to_redo_.empty(), "the last batch is redone before the next one is written");
  const bool marked = sync == Sync::now, mark_after = marked && redo.empty();
  if (mark_after != syncs_) database_.run(mark_after ? "PRAGMA synchronous = FULL" : "PRAGMA synchronous = NORMAL");
  syncs_ = mark_after;
  const std::uint64_t total = total_, number = marked ? batch_ + 1 : batch_;
  begin_.run();
  try {
    change();
    const std::string batch = bytes_of(number, total_);
    facts_->put.bind(0, kBatch).bind(1, batch).bind(2, sum_of(kBatch, batch)).run();
    if (marked && !mark_after)
      marks_.write_with_batch({number, std::move(redo)}, [&] { commit_.run(); });
    else
      commit_.run();
  } catch (...) {
    total_ = total;
    database_.keep_log();
    try {
      rollback_.run();
    } catch (const StoreError&) {  // SQLite has already rolled back, as it does when the disk is full
    }
    throw;
  }
  batch_ = number;
  if (mark_after) marks_.write(number);
  for (const DiskFile& name : names_) name.require_name();
}

void SealedDatabase::damaged(const std::string& what) const {
  database_.damaged(what);
}

void SealedDatabase::put_fact(std::string_view name, const std::string& bytes) {
  if (Statement& old = facts_->get.bind(0, name); old.next()) {
    total_ -= static_cast<std::uint64_t>(old.number(2));
    old.run();
  }
  const std::int64_t sum = sum_of(name, bytes);
  total_ += static_cast<std::uint64_t>(sum);
  facts_->put.bind(0, name).bind(1, bytes).bind(2, sum).run();
}

void SealedDatabase::erase_fact(std::string_view name) {
  remove(Statement(database_, "DELETE FROM facts WHERE name = ? RETURNING sum").bind(0, name));
}

std::optional<std::string> SealedDatabase::fact(std::string_view name) {
  Statement& get = facts_->get.bind(0, name);
  if (!get.next()) return std::nullopt;
  std::string bytes(get.bytes(1));
  const std::int64_t sum = get.number(2);
  get.run();
  if (sum != sum_of(name, bytes)) damaged("the sum of " + std::string(name) + " is wrong");
  return bytes;
}

void SealedDatabase::insert(Statement& insertion, std::uint64_t number, std::string_view bytes) {
  const auto key = static_cast<std::int64_t>(number);
  const std::int64_t sum = sum_of(std::to_string(key), bytes);
  total_ += static_cast<std::uint64_t>(sum);
  insertion.bind(0, key).bind(1, bytes).bind(2, sum).run();
}

void SealedDatabase::remove(Statement& removal) {
  while (removal.next()) total_ -= static_cast<std::uint64_t>(removal.number(0));
}

std::string_view SealedDatabase::checked_row(const Statement& row, const char* what) const {
  if (!is_intact(row)) damaged("the sum of " + (what + (' ' + std::to_string(row.number(0)))) + " is wrong");
  return row.bytes(1);
}

bool SealedDatabase::is_intact(const Statement& row) {
  return row.number(2) == sum_of(std::to_string(row.number(0)), row.bytes(1));
}

void SealedDatabase::check_pages() {
  if (const std::string found = database_.text("PRAGMA quick_check(1)"); found != "ok") damaged(found);
}

}  // namespace net
