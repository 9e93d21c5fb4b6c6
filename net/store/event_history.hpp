// Delivered events for consumers that were away: the log drops them after two snapshots. They are kept in files of
// consecutive entries, named FIRST-LAST; the oldest are deleted when the limit is reached.
//
// The protocol never reads them. What is damaged is missing, and so are the events that the node got as a snapshot,
// until fill() brings them. A file is synced before the log drops its entries: see history_first.hpp.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <span>

#include "core/base/codec.hpp"
#include "core/event/event.hpp"
#include "net/store/history_first.hpp"

namespace net {

class EventHistory {
 public:
  static constexpr std::size_t kFileBytes = 64 << 10;  // add() ends a file with the entry that exceeds this
  enum class Sync : std::uint8_t { later, now };

  // `limit`: bytes; 0: nothing is kept. Goes on with the files in the folder, which is made when it is needed.
  // `store` is told of new files; null: nothing outlives the process. REQUIRES: it outlives this. With `on_failure`, a
  // file that cannot be written is kept in memory; without it, the functions that write throw StoreError.
  EventHistory(std::filesystem::path folder, std::uint64_t limit, HistoryFirst* store = nullptr,
               OnFailedWrite on_failure = {});

  // At a start. The files of the entries after `base` up to `end`, which the log has, may be torn or only in the cache.
  // They are removed, so that add() writes them again.
  void remove_newest(core::Seq base, core::Seq end);

  // A node delivers entries again after a restart: those that are here already are ignored.
  void add(core::Seq seq, core::Epoch epoch, const core::Event& event);
  // Writes what was added. Only what is written can be read.
  void flush(Sync sync = Sync::later);
  // Writes and syncs entries that are missing. REQUIRES: they are consecutive, and older than all that are not flushed.
  void fill(std::span<const core::Entry> entries);
  // The first entry from this one on that is in no file, and for which there would be room.
  [[nodiscard]] core::Seq first_missing(core::Seq from) const;
  // It is so near its limit that the entries before its first file may have made room.
  [[nodiscard]] bool may_have_dropped() const;
  // Checks one more of the files, each once. Those that this or read() has found damaged are renamed to NAME.damaged,
  // so that fill() can bring their entries again. Returns their old paths, and those of files that were deleted.
  std::vector<std::filesystem::path> set_aside_damaged();
  void clear();

  // Consecutive entries that begin with this one; none: it is missing.
  [[nodiscard]] std::vector<core::Entry> read(core::Seq from) const;
  // Where the next file after this entry begins; UINT64_MAX: there is none.
  [[nodiscard]] core::Seq next_after(core::Seq seq) const;

 private:
  struct File {
    core::Seq first = 0, last = 0;
    std::uint64_t bytes = 0;
    std::string unsaved{};  // its content, if it could not be written
  };
  [[nodiscard]] std::filesystem::path path_of(const File& file) const;
  [[nodiscard]] bool has(core::Seq seq) const;
  void find_deleted();
  void write(File file, std::string content, Sync sync);  // `content` begins with room for the head
  void save(const File& file, std::string_view content, Sync sync);
  void keep(File file);
  void drop_beyond(std::uint64_t limit);

  std::filesystem::path folder_;
  HistoryFirst* store_;
  OnFailedWrite on_failure_;
  std::uint64_t limit_, bytes_ = 0;
  std::map<core::Seq, File> files_;      // by their first entry
  mutable std::set<core::Seq> damaged_;  // likewise
  core::Seq checked_ = 0;                // the last file that set_aside_damaged() has read
  core::Seq looked_for_ = 0;             // the last one that find_deleted() has looked for
  core::Seq added_ = 0;                  // the last entry that add() has got
  core::Seq dropped_ = 0;                // the last entry that has made room for newer ones
  File unwritten_;
  core::Writer entries_;  // of that file
};

}  // namespace net
