#include "net/store/free_space.hpp"

#include <algorithm>

namespace net {
namespace {

bool is_shrinkable(Sqlite& database) {
  return database.number("PRAGMA auto_vacuum") != 0;
}

bool has_spare_pages(Sqlite& database) {
  constexpr std::int64_t kLeastSpare = 1'024;
  return database.number("PRAGMA freelist_count") > std::max(kLeastSpare, database.number("PRAGMA page_count") / 3);
}

}  // namespace

void make_shrinkable(Sqlite& database) {
  if (is_shrinkable(database)) return;
  try {
    database.run("PRAGMA temp_store = MEMORY; PRAGMA auto_vacuum = INCREMENTAL; VACUUM");
  } catch (const StoreError&) {
    if (!database.was_full()) throw;
  }
}

bool shrink_by_a_step(Sqlite& database) {
  if (!has_spare_pages(database) || !is_shrinkable(database)) return false;
  database.run("PRAGMA incremental_vacuum(128)");
  if (has_spare_pages(database)) return true;
  database.run("PRAGMA wal_checkpoint");  // only this shortens the file
  return false;
}

}  // namespace net
