#include "net/store/stored_snapshot.hpp"

#include <algorithm>
#include <iterator>

#include "core/app/payload.hpp"

namespace net {
namespace {

constexpr std::int64_t kListRow = 0;

struct SnapshotRows {
  std::vector<std::int64_t> list;
  core::Rope bytes;
};

// Reads all rows: a search would pass over one whose number is damaged.
SnapshotRows read_snapshot_rows(Sqlite& database) {
  std::map<std::int64_t, core::Rope::Chunk> rows;
  for (Statement row(database, "SELECT number, bytes, sum FROM snapshot"); row.next();) {
    if (!SealedDatabase::is_intact(row)) database.damaged("the sum of a part of the snapshot is wrong");
    rows[row.number(0)] = std::make_shared<const std::string>(row.bytes(1));
  }
  SnapshotRows found;
  if (!rows.contains(kListRow)) return found;
  found.list = core::value_in<decltype(found.list)>(*rows[kListRow]).value_or(found.list);
  for (const std::int64_t number : found.list) found.bytes.append(rows[number]);
  if (found.list.empty() || found.bytes.chunks().size() != found.list.size())
    database.damaged("a part of the snapshot is missing");
  return found;
}

}  // namespace

StoredSnapshot::StoredSnapshot(SealedDatabase& database)
    : database_{database},
      insert_{database.sqlite(), "INSERT OR ROLLBACK INTO snapshot (number, bytes, sum) VALUES (?, ?, ?)"},
      delete_{database.sqlite(), "DELETE FROM snapshot WHERE number = ? RETURNING sum"},
      size_{database.sqlite(), "SELECT length(bytes) FROM snapshot WHERE number = ?"} {
  for (Statement rows(database.sqlite(), "SELECT number FROM snapshot WHERE number > 0 ORDER BY number"); rows.next();)
    used_.push_back(rows.number(0));
  if (!used_.empty()) last_row_ = used_.back();
}

core::Rope StoredSnapshot::read(Sqlite& database) {
  return read_snapshot_rows(database).bytes;
}

core::Rope StoredSnapshot::load() {
  SnapshotRows found = read_snapshot_rows(database_.sqlite());
  const std::span<const core::Rope::Chunk> chunks = found.bytes.chunks();
  stored_.clear();
  for (std::size_t i = 0; i < chunks.size(); ++i) stored_[chunks[i].get()] = {chunks[i], found.list[i]};
  find_unused(std::move(found.list));
  return std::move(found.bytes);
}

void StoredSnapshot::begin(core::Rope bytes) {
  bytes_ = std::move(bytes);
  list_.clear();
  written_.clear();
}

bool StoredSnapshot::write_chunks(std::size_t budget) {
  constexpr std::size_t kCostOfLookup = 32;  // as bytes
  const std::span<const core::Rope::Chunk> chunks = bytes_.chunks();
  for (std::size_t spent = 0; spent < budget && list_.size() < chunks.size(); spent += kCostOfLookup) {
    const core::Rope::Chunk& chunk = chunks[list_.size()];
    const auto stored = stored_.find(chunk.get());
    const bool is_new = stored == stored_.end() || stored->second.chunk.expired();
    if (is_new) {
      ++last_row_;
      database_.insert(insert_, static_cast<std::uint64_t>(last_row_), *chunk);
      used_.push_back(last_row_);
      spent += chunk->size();
    }
    list_.push_back(is_new ? last_row_ : stored->second.number);
    written_[chunk.get()] = {chunk, list_.back()};
  }
  return list_.size() == chunks.size();
}

void StoredSnapshot::finish() {
  delete_row(kListRow);
  if (!list_.empty()) database_.insert(insert_, kListRow, bytes_of(list_));
  find_unused(list_);
  stored_.swap(written_);
  begin({});
}

void StoredSnapshot::find_unused(std::vector<std::int64_t> needed) {
  std::ranges::sort(needed);
  needed.erase(std::unique(needed.begin(), needed.end()), needed.end());
  std::ranges::set_difference(used_, needed, std::back_inserter(unused_));
  used_ = std::move(needed);
}

void StoredSnapshot::delete_unused(std::size_t budget) {
  for (std::size_t spent = 0; spent < budget && has_unused(); unused_.pop_back()) {
    for (size_.bind(0, unused_.back()); size_.next();) spent += static_cast<std::size_t>(size_.number(0));
    delete_row(unused_.back());
  }
}

void StoredSnapshot::delete_row(std::int64_t number) {
  database_.remove(delete_.bind(0, number));
}

}  // namespace net
