// Tells how many batches of a database have reached the disk. SQLite drops everything from the first damaged frame of
// its log on, because it cannot tell a damaged batch from one that a crash has cut short. So a mark is written *after*
// each commit: a database with fewer batches than the newest mark has lost some, and one with more was only
// interrupted.
//
// That takes two syncs, one after the other. The mark of a small batch contains a *redo record*, from which the batch
// can be written again. So both go to the disk together, on ext4 with one sync. If the database lacks just that batch
// at the next start, it need not be known whether a crash or damage was the cause: the batch is redone.
//
// The marks are in a file with two slots, which are written in turn. Two more things show that the file, and so
// probably the whole folder, is an old copy. Its time of birth, which is in each mark, differs if it was copied to
// another place. A copy over it keeps that time, but leaves an extended attribute whose name has the number of a new
// mark. File systems that have no such times or attributes show less, but never raise a false alarm.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "net/store/disk_file.hpp"

namespace net {

struct Mark {
  std::uint64_t number = 0;  // of the batch
  std::string redo{};        // empty: the batch was on the disk before its mark
};

class SyncMarks {
 public:
  static constexpr std::size_t kRedoBytes = 4000;  // at most

  // Opens the file of this database's marks if it exists. The functions throw StoreError if the disk fails.
  explicit SyncMarks(const std::string& database);

  [[nodiscard]] bool exist() const { return file_.has_value(); }
  // Replaces the file by a new one with this as its only mark.
  void create(const Mark& mark);
  // The newest mark in the file. Nothing: the file is damaged. Throws StoreError, too, if a
  // newer version has written it. REQUIRES: exist().
  [[nodiscard]] std::optional<Mark> newest();
  // The file was not made where it is now. REQUIRES: newest() has returned a mark.
  [[nodiscard]] bool copied() const;
  // The file system has times of birth; without them, copied() is never true.
  [[nodiscard]] bool notices_copies() const { return born_ns_ != 0; }
  // The mark is on the disk when it returns. REQUIRES: its batch is; create() or newest() was called.
  void write(std::uint64_t number);
  // `commit` writes the batch to the database's log and does not sync it. Both the batch and the mark are on the disk
  // when this returns. REQUIRES: the mark has a redo record; create() or newest() was called.
  void write_with_batch(const Mark& mark, const std::function<void()>& commit);

 private:
  struct Slot;

  void open(const std::filesystem::path& path, int flags);
  void write_slot(std::size_t index, const Mark& mark);
  void on_synced(std::uint64_t number);
  void write_attribute(std::uint64_t number);
  [[nodiscard]] std::uint64_t read_attributes();
  [[nodiscard]] std::uint64_t birth() const;  // 0: unknown

  std::filesystem::path path_, log_path_;
  std::optional<DiskFile> file_;
  std::optional<DiskFile> log_;  // from its first use on
  bool shares_flush_ = false;    // the sync of the log also makes a mark durable that has reached the device
  std::uint64_t born_ns_ = 0;    // as the file system tells
  std::uint64_t made_ns_ = 0;    // as the newest mark tells
  std::uint64_t attribute_ = 0;  // its number; 0: there is none
  std::chrono::steady_clock::time_point attribute_written_{};
  std::size_t next_ = 0;  // the slot to write: never the one with the newest mark
};

}  // namespace net
