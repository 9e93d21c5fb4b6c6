// The snapshot in a store: a row for each chunk of its rope, and row 0, which lists these. A new snapshot reuses the
// rows of the chunks that it shares with the last one. It is written over many batches, and counts once its list is.
#pragma once

#include <unordered_map>
#include <vector>

#include "core/base/rope.hpp"
#include "net/store/sealed_database.hpp"

namespace net {

class StoredSnapshot {
 public:
  explicit StoredSnapshot(SealedDatabase& database);  // REQUIRES: it outlives this

  // Empty: there is none. Both throw StoreDamaged.
  core::Rope load();
  static core::Rope read(Sqlite& database);

  // Gives up an unfinished one.
  void begin(core::Rope bytes);
  // The next three belong in a batch. This writes about so many bytes; true: all chunks are written.
  bool write_chunks(std::size_t budget);
  void finish();  // REQUIRES: all chunks are written
  // Deletes about so many bytes of rows that no snapshot needs.
  void delete_unused(std::size_t budget);
  [[nodiscard]] bool has_unused() const { return !unused_.empty(); }

 private:
  struct Row {
    std::weak_ptr<const std::string> chunk;  // expired: its address may be that of another one
    std::int64_t number = 0;
  };
  using Rows = std::unordered_map<const std::string*, Row>;

  void find_unused(std::vector<std::int64_t> needed);
  void delete_row(std::int64_t number);

  SealedDatabase& database_;
  Statement insert_, delete_, size_;
  Rows stored_, written_;                    // of the snapshot that counts, and of the new one
  core::Rope bytes_;                         // of the new one
  std::vector<std::int64_t> list_;           // its rows so far
  std::vector<std::int64_t> used_, unused_;  // all rows of chunks; the used ones ascend
  std::int64_t last_row_ = 0;
};

}  // namespace net
